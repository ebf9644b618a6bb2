package io.trefoil.core.map.protocol;

import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.RestoreState;
import io.trefoil.core.ring.Partitions;
import io.trefoil.core.ring.ReplicaSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The members of the cluster, and the voters of each partition. All nodes agree on it.
///
/// @param clusterId 64-bit random number, drawn with the first map
/// @param epoch 1 for the first map; each later map has a higher one
/// @param partitions how the ring is divided
/// @param replication number of replicas that each key should have
/// @param virtualNodes number of virtual nodes per unit of weight
/// @param members in order of node id; the constructor sorts them
/// @param council the members that decide the next map, at most five
/// @param replicaSets one for each partition, by its number
/// @param forced the epoch of the last map that an operator forced without a council; 0 for never
/// @param version the [ClusterVersion]: what nodes may send to each other, and write to their disks
/// @param restoreState whether the cluster waits for its restore
/// @param decommissioned the nodes that have left the map after a decommission, the oldest first.
///   They do not join again until they are recommissioned
public record ClusterMap(
    long clusterId,
    long epoch,
    Partitions partitions,
    int replication,
    int virtualNodes,
    List<MapMember> members,
    List<NodeId> council,
    List<ReplicaSet> replicaSets,
    long forced,
    int version,
    RestoreState restoreState,
    List<MapMember> decommissioned) {

  /// How many decommissioned nodes a map remembers.
  public static final int MAX_DECOMMISSIONED = 100;

  /// Number of replicas of each key by default.
  public static final int DEFAULT_REPLICATION = 3;

  /// The other number of replicas. Every key is then served after any two failures.
  public static final int HIGH_REPLICATION = 5;

  /// Virtual nodes of a node of weight 1.
  public static final int DEFAULT_VIRTUAL_NODES = 1_024;

  /// Sorts the members, so that a binary search finds them.
  public ClusterMap {
    members = members.stream().sorted(Comparator.comparing(MapMember::id)).toList();
    council = List.copyOf(council);
    decommissioned = List.copyOf(decommissioned);
    // Thousands of partitions have few different sets. Shared, those stay in the processor's cache.
    Map<ReplicaSet, ReplicaSet> shared = new LinkedHashMap<>();
    replicaSets = replicaSets.stream().map(set -> shared.computeIfAbsent(set, _ -> set)).toList();
  }

  /// A map of the oldest version, whose council was never forced.
  public ClusterMap(
      long clusterId,
      long epoch,
      Partitions partitions,
      int replication,
      int virtualNodes,
      List<MapMember> members,
      List<NodeId> council,
      List<ReplicaSet> replicaSets) {
    this(
        clusterId,
        epoch,
        partitions,
        replication,
        virtualNodes,
        members,
        council,
        replicaSets,
        0,
        ClusterVersion.OLDEST,
        RestoreState.NONE,
        List.of());
  }

  /// Why an operator cannot choose this number of replicas; empty if that is possible.
  public static Optional<String> refusalOf(int replication) {
    return replication == DEFAULT_REPLICATION || replication == HIGH_REPLICATION
        ? Optional.empty()
        : Optional.of("a key has 3 replicas, to survive one failure, or 5, to survive two");
  }

  /// Whether the map is consistent: one replica set for each partition, no duplicate ids, a
  /// council, and only members on the council and in replica sets. Checked once for each map from
  /// another node.
  public boolean isSound() {
    return epoch >= 1
        && !members.isEmpty()
        && members.stream().map(MapMember::id).distinct().count() == members.size()
        && !council.isEmpty()
        && council.stream().allMatch(this::contains)
        && replicaSets.size() == partitions.count()
        && replicaSets.stream().allMatch(this::isSound);
  }

  private boolean isSound(ReplicaSet set) {
    return !set.old().isEmpty()
        && !set.target().isEmpty()
        && set.all().stream().allMatch(this::contains)
        && set.absent().stream().allMatch(each -> contains(each.node()));
  }

  /// The member with this id, by binary search: every request calls it.
  public Optional<MapMember> member(NodeId id) {
    int low = 0;
    int high = members.size() - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      int command = members.get(middle).id().compareTo(id);
      if (command == 0) {
        return Optional.of(members.get(middle));
      }
      low = command < 0 ? middle + 1 : low;
      high = command < 0 ? high : middle - 1;
    }
    return Optional.empty();
  }

  /// Whether a node is a member. Other nodes hold no replicas and only coordinate operations.
  public boolean contains(NodeId id) {
    return member(id).isPresent();
  }

  /// Whether the ring has fewer members than a key should have replicas.
  public boolean lacksMembers() {
    return members().stream().filter(member -> !member.status().isGone()).count() < replication();
  }

  /// Whether a node has left the map after a decommission, and stays out.
  public boolean isDecommissioned(NodeId id) {
    return decommissioned.stream().anyMatch(node -> node.id().equals(id));
  }

  /// Whether there are such nodes, and each is given up or no longer a member.
  public boolean hasGivenUp(List<NodeId> nodes) {
    return !nodes.isEmpty()
        && nodes.stream().flatMap(node -> member(node).stream()).allMatch(MapMember::isLost);
  }

  /// Whether a node that is not a member would be the second one.
  public boolean wouldGetSecond(NodeId node) {
    return members.size() == 1 && !contains(node);
  }

  /// Whether a node votes anywhere: on the council, or for any partition.
  public boolean hasVote(NodeId id) {
    return council.contains(id) || replicaSets.stream().anyMatch(set -> set.contains(id));
  }

  /// The voters of a partition.
  public ReplicaSet replicaSet(int partition) {
    return replicaSets.get(partition);
  }

  /// The next map of the same cluster.
  public ClusterMap next(List<MapMember> nodes, List<NodeId> deciders, List<ReplicaSet> sets) {
    return new ClusterMap(
        clusterId,
        epoch + 1,
        partitions,
        replication,
        virtualNodes,
        nodes,
        deciders,
        sets,
        forced,
        version,
        restoreState,
        decommissioned);
  }

  /// The same map with another number of replicas. The replica sets move there in later maps.
  public ClusterMap withReplication(int replicas) {
    return with(replicas, version, restoreState, decommissioned);
  }

  /// The same map with another [ClusterVersion].
  public ClusterMap withVersion(int other) {
    return with(replication, other, restoreState, decommissioned);
  }

  /// The same map with another restore state.
  public ClusterMap withRestoreState(RestoreState other) {
    return with(replication, version, other, decommissioned);
  }

  /// The same map with other decommissioned nodes.
  public ClusterMap withDecommissioned(List<MapMember> nodes) {
    return with(replication, version, restoreState, nodes);
  }

  private ClusterMap with(
      int replicas, int otherVersion, RestoreState otherState, List<MapMember> out) {
    return new ClusterMap(
        clusterId,
        epoch,
        partitions,
        replicas,
        virtualNodes,
        members,
        council,
        replicaSets,
        forced,
        otherVersion,
        otherState,
        out);
  }

  /// This map after the changes of a delta.
  ClusterMap advanced(MapDelta delta) {
    var sets = new ArrayList<>(replicaSets);
    delta.changed().forEach(sets::set);
    return new ClusterMap(
        clusterId,
        delta.epoch(),
        partitions,
        delta.replication(),
        virtualNodes,
        delta.members(),
        delta.council(),
        sets,
        delta.forced(),
        delta.version(),
        delta.restoreState(),
        delta.decommissioned());
  }

  /// The same map with another council, at a higher epoch, forced by an operator. The replica sets
  /// get that epoch, too (`MapPlannerTest.aReportFromBeforeTheCouncilWasForcedDoesNotEndAMove`).
  /// The lost members may have decided other replica sets. Reports and promises for those sets must
  /// not count for the new ones.
  ///
  /// @param givenUp the members that the operator declared lost
  public ClusterMap forced(long later, List<NodeId> deciders, List<NodeId> givenUp) {
    var marked =
        members.stream()
            .map(m -> givenUp.contains(m.id()) ? m.with(MemberStatus.LOST) : m)
            .toList();
    var sets = replicaSets.stream().map(set -> set.awaiting(later, set.absent())).toList();
    return new ClusterMap(
        clusterId,
        later,
        partitions,
        replication,
        virtualNodes,
        marked,
        deciders,
        sets,
        later,
        version,
        restoreState,
        decommissioned);
  }

  /// A short form for logs, without the replica sets.
  @Override
  public String toString() {
    return "map %016x epoch %d of %d members".formatted(clusterId, epoch, members.size());
  }

  /// The cluster's id as users see it: 16 hexadecimal digits.
  public String clusterIdText() {
    return HexFormat.of().toHexDigits(clusterId);
  }
}
