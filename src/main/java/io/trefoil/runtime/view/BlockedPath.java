package io.trefoil.runtime.view;

import java.util.List;

/// The live members to which the network does not carry the packets of one member.
///
/// @param from the name of the sender
/// @param to the names of the receivers, in order; not empty
/// @param protocol `tcp` if they answer datagrams, but large packets do not reach them; `udp` if
///   they answer no datagram of the sender
public record BlockedPath(String from, List<String> to, String protocol) {}
