package io.trefoil.core.map.planner;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import java.util.Collection;
import java.util.Map;
import java.util.function.Predicate;

/// All that the planners of the next map use.
///
/// @param map the map in force
/// @param snapshot which nodes are alive
/// @param reports the state of the nodes' replicas
/// @param silent whether the given voters certainly hold no lease, so that a partition may go on
///   without them
/// @param outdated whether a node came back with an earlier copy of its disk, and cannot vote
/// @param stayed whether the last process of a member that the council accepted ran at the address
///   in the map
/// @param commands the admin commands, by member name
/// @param replication the number of replicas that the operator wants
public record PlannerInput(
    ClusterMap map,
    LivenessSnapshot snapshot,
    ReplicaReports reports,
    Predicate<Collection<NodeId>> silent,
    Predicate<NodeId> outdated,
    Predicate<MapMember> stayed,
    Map<String, MemberStatus> commands,
    int replication) {}
