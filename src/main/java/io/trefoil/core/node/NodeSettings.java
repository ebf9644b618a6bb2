package io.trefoil.core.node;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.protocol.GenesisSettings;
import io.trefoil.core.map.protocol.Growth;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.membership.protocol.MembershipSettings;
import io.trefoil.core.membership.protocol.NodeMetadata;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.operation.Interpreter;
import io.trefoil.core.register.protocol.AdmissionSettings;
import io.trefoil.core.register.protocol.RegisterMemory;
import io.trefoil.core.register.protocol.RegisterSettings;
import io.trefoil.core.ring.Partitions;
import io.trefoil.core.stabilization.protocol.CopyPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/// The operator's settings for one node.
///
/// @param cluster the cluster's name
/// @param name the operator's name for the node
/// @param zone its failure domain; empty if there is none
/// @param machine the computer that it may share with other nodes; empty if none is named
/// @param weight its share of the ring relative to others, above 0
/// @param address where peers reach it
/// @param http `host:port` where clients reach it; empty if they cannot
/// @param seeds the addresses that all nodes are given, as written
/// @param growth how a cluster of one node may get a second one
/// @param partitions how the ring is divided, if this node founds the cluster
/// @param replication replicas of each key, if this node founds the cluster
/// @param virtualNodes number of virtual nodes per unit of weight, if this node founds the cluster
/// @param maxVersion the newest cluster version that the node understands and the operator allows
/// @param awaitsRestore whether a cluster with this node as a seed begins closed
/// @param admission how many operations of clients may be under way
/// @param idempotency how long the outcome of an operation with an Idempotency-Key is remembered
/// @param memory the pool of all machines, and the limits of the registers
/// @param membership settings of the membership protocol
/// @param policy when the map changes, and how
/// @param copyPolicy how fast replicas are made, and how often they are compared
/// @param slowStart the longest [SlowStart]; zero for none
/// @param startup how long the process has needed to get as far as starting the node
public record NodeSettings(
    String cluster,
    String name,
    String zone,
    String machine,
    int weight,
    Address address,
    String http,
    List<Address> seeds,
    Growth growth,
    Partitions partitions,
    int replication,
    int virtualNodes,
    int maxVersion,
    boolean awaitsRestore,
    AdmissionSettings admission,
    Duration idempotency,
    RegisterMemory memory,
    MembershipSettings membership,
    MapPolicy policy,
    CopyPolicy copyPolicy,
    Duration slowStart,
    Duration startup) {

  /// What the node tells other nodes about itself.
  NodeMetadata metadata() {
    return new NodeMetadata(name, address, zone, weight, http, maxVersion);
  }

  /// The node as a member of a map.
  MapMember member(NodeId id) {
    return MapMember.active(id, name, zone, weight, address).on(machine);
  }

  /// The settings of the register machine.
  RegisterSettings registers(
      RecoveredState recoveredState, Interpreter interpreter, Set<Rule> rules) {
    return new RegisterSettings(
        admission,
        RegisterSettings.DEFAULT_COLLECT_AFTER,
        idempotency,
        memory,
        recoveredState.replicas(),
        interpreter,
        rules);
  }

  /// The settings of the cluster, if this node founds it.
  GenesisSettings genesis() {
    return new GenesisSettings(
        seeds.size(), partitions, replication, virtualNodes, maxVersion, awaitsRestore);
  }
}
