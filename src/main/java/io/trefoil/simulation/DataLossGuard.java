package io.trefoil.simulation;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.simulation.invariant.Invariants;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.World;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Decides whether a disk may be lost without loss of data. After one disk was lost, the next one
/// may be lost only when the nodes report that the cluster is stable again, which is the meaning of
/// that report. A disk may not be lost either if its node is the only member of the council,
/// because then no node could decide a map any more, or the only old voter of a partition.
///
/// A disk that lost parts of its content is the last one, because the time at which that is
/// detected is unknown.
///
/// A disk may be lost while a map is being decided that leaves its node as the only one. No guard
/// can predict that. Then a partition is lost, or the map cannot change until an operator forces a
/// council, and the run ends there.
public final class DataLossGuard {

  private final World world;
  private final Map<NodeId, Long> lost = new TreeMap<>();
  private boolean canLoseDisk;
  private boolean decayed;

  DataLossGuard(World world) {
    this.world = world;
  }

  /// Checks again whether the cluster is stable. If it says so, it must be true.
  void update() {
    if (!canLoseDisk
        && isStable(world)
        && mapOf(world.running().getFirst()).members().size() >= 3) {
      canLoseDisk = true;
      Invariants.whileStable(world);
    }
  }

  /// How many nodes, whichever they are, the cluster must be able to do without once it is stable.
  int dispensable() {
    if (!canLoseDisk || decayed) {
      return 0;
    }
    int replicas = newest(world.running().stream()).orElseThrow().replication();
    return (Math.min(replicas, world.hosts().size()) - 1) / 2;
  }

  /// Whether the nodes that run can keep all replicas of each key by themselves.
  boolean areEnough() {
    return newest(world.running().stream())
        .filter(
            map ->
                world.running().stream().filter(h -> isActive(h, map)).count() >= map.replication())
        .isPresent();
  }

  private static boolean isActive(Host host, ClusterMap map) {
    return map.member(host.id()).filter(m -> m.status() == MemberStatus.ACTIVE).isPresent();
  }

  /// Whether a fault may happen. After a permitted loss of a disk the next one is refused until the
  /// cluster is stable.
  boolean permits(Fault fault) {
    return switch (fault) {
      case Fault.Wipe(int host) -> permitsLoss(host);
      case Fault.Unmount(List<Integer> hosts) -> permitsLoss(hosts.getFirst());
      case Fault.Remount(int host) ->
          world.host(host).isUnmounted() && (!isMember(world.host(host)) || permitsLoss(host));
      case Fault.Restore(int host) -> isMissed(world.host(host)) && permitsLoss(host);
      case Fault.Twin(int host, int _) -> permitsLoss(host);
      case Fault.Clone(int host, int _) -> permitsLoss(host);
      case Fault.Decay(int host) -> {
        boolean permitted = permitsLoss(host);
        decayed |= permitted;
        yield permitted;
      }
      case Fault _ -> true;
    };
  }

  private boolean isMember(Host host) {
    return newest(world.hosts().stream()).filter(map -> map.contains(host.id())).isPresent();
  }

  /// The hosts whose earlier disk no longer exists, while a forced partition waits for it.
  List<Host> awaitedInVain() {
    List<NodeId> disks = world.hosts().stream().map(Host::id).toList();
    List<String> names =
        newest(world.running().stream()).stream()
            .flatMap(
                map ->
                    map.members().stream()
                        .filter(member -> !disks.contains(member.id()))
                        .filter(
                            member ->
                                map.replicaSets().stream()
                                    .anyMatch(set -> set.isAbsent(member.id()))))
            .map(MapMember::name)
            .toList();
    return world.hosts().stream().filter(host -> names.contains(host.name())).toList();
  }

  /// Whether every other member of the council knows that the last copy of a disk lacks something.
  /// A cluster cannot notice the loss if no member knows of it, or if the members that know answer
  /// too late. A node that missed the last map still belongs to the council of the map before.
  private boolean isMissed(Host host) {
    Optional<ClusterMap> map = newest(world.running().stream());
    return host.copy().isPresent()
        && map.isPresent()
        && world.hosts().stream()
            .filter(other -> other != host)
            .filter(other -> isInCouncil(other, map.get()))
            .allMatch(other -> other.disk().writesOf(host.id()) > host.copy().get().writes());
  }

  private static boolean isInCouncil(Host host, ClusterMap newest) {
    return newest.council().contains(host.id())
        || host.disk().map().filter(own -> own.council().contains(host.id())).isPresent();
  }

  private boolean permitsLoss(int host) {
    Host unlucky = world.host(host);
    Optional<ClusterMap> newest =
        newest(Stream.concat(Stream.of(unlucky), world.running().stream()));
    // The others may not know the last map that it decided alone.
    Optional<ClusterMap> known = newest(world.running().stream().filter(each -> each != unlucky));
    boolean isAlone =
        Stream.of(newest, known)
            .flatMap(Optional::stream)
            .anyMatch(map -> isAlone(unlucky.id(), map));
    boolean permitted = canLoseDisk && !decayed && !isAlone;
    if (permitted) {
      lost.put(unlucky.id(), newest.map(ClusterMap::epoch).orElse(0L));
    }
    canLoseDisk &= !permitted;
    return permitted;
  }

  /// Whether more was lost than the cluster itself can recover.
  boolean isUnrecoverable() {
    return partitionsLost() > 0 || isCouncilLost();
  }

  /// The number of partitions whose only remaining voters are nodes with lost disks, by the first
  /// map after the loss.
  int partitionsLost() {
    return newest(world.running().stream())
        .map(map -> (int) map.replicaSets().stream().filter(this::isLost).count())
        .orElse(0);
  }

  /// Whether the only remaining council members are nodes with lost disks, by the first map after
  /// the loss, or by the last one before it if the next one was lost with the disk.
  boolean isCouncilLost() {
    return newest(world.running().stream())
        .filter(
            map ->
                map.council().stream()
                    .allMatch(node -> lost.getOrDefault(node, Long.MIN_VALUE) + 1 >= map.epoch()))
        .isPresent();
  }

  private boolean isLost(ReplicaSet set) {
    return set.old().stream().allMatch(node -> isLostBefore(node, set.forced()));
  }

  private boolean isLostBefore(NodeId node, long epoch) {
    return lost.containsKey(node) && lost.get(node) + 1 == epoch;
  }

  private static Optional<ClusterMap> newest(Stream<Host> hosts) {
    return hosts
        .map(each -> each.disk().map())
        .flatMap(Optional::stream)
        .max(Comparator.comparingLong(ClusterMap::epoch));
  }

  private boolean isAlone(NodeId node, ClusterMap map) {
    List<NodeId> others =
        world.running().stream().map(Host::id).filter(id -> !id.equals(node)).toList();
    return map.council().equals(List.of(node))
        || map.replicaSets().stream()
            .anyMatch(set -> set.old().contains(node) && Collections.disjoint(set.old(), others));
  }

  /// Whether all running nodes have the same map, its members are exactly these nodes, and all
  /// report that it is stable.
  public static boolean isStable(World world) {
    List<Host> running = world.running();
    if (running.isEmpty() || running.getFirst().node().map().isEmpty()) {
      return false;
    }
    ClusterMap map = mapOf(running.getFirst());
    return map.members().stream()
            .map(MapMember::id)
            .toList()
            .equals(running.stream().map(Host::id).sorted().toList())
        && map.members().stream().noneMatch(MapMember::isJoining)
        && running.stream().allMatch(host -> reportsStable(host, map.epoch()));
  }

  private static boolean reportsStable(Host host, long epoch) {
    var maps = host.node().maps();
    return maps.epoch() == epoch && maps.summary().isStableIn(epoch);
  }

  private static ClusterMap mapOf(Host host) {
    return host.node().map().orElseThrow();
  }
}
