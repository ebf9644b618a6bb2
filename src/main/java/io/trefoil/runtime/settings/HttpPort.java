package io.trefoil.runtime.settings;

/// Where a node serves clients.
///
/// @param host the local host
/// @param port 0 if there is none
/// @param hasTls whether it is the port with TLS, because the other one is closed
/// @param hasProvider whether an identity provider authenticates clients
public record HttpPort(String host, int port, boolean hasTls, boolean hasProvider) {}
