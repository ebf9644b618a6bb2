package io.trefoil.transport.message;

import io.trefoil.core.memory.MemoryPool;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.NodeId;
import io.trefoil.wire.packet.ClusterKeys;
import io.trefoil.wire.packet.PeerCipher;
import java.util.function.Supplier;

/// The settings of one node's transport.
///
/// @param listen the local address and port of both sockets (`trefoil.peer.host`,
///   `trefoil.peer.port`); with port 0 the system chooses one, for tests
/// @param advertise the address that the node tells its peers (`trefoil.peer.advertise`); port 0
///   stands for the port of the sockets
/// @param cluster a hash of the cluster's name; packets with another one are dropped
/// @param self this node
/// @param run its boot counter
/// @param keys the keys that encrypt packets (`trefoil.peer.keys`); they can change at any time
/// @param cipher what this node encrypts with
/// @param memory for packets that have arrived in part, and those that wait to be sent on streams
/// @param streams how many streams others may open
public record TransportSettings(
    Address listen,
    Address advertise,
    long cluster,
    NodeId self,
    long run,
    Supplier<ClusterKeys> keys,
    PeerCipher cipher,
    MemoryPool memory,
    int streams) {}
