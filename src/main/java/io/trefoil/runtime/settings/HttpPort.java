package io.trefoil.runtime.settings;

/// Where a node serves clients.
///
/// @param host the local host
/// @param port 0 if there is none
/// @param hasProvider whether an identity provider authenticates clients
public record HttpPort(String host, int port, boolean hasProvider) {}
