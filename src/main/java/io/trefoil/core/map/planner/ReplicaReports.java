package io.trefoil.core.map.planner;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapMessage.Report;
import io.trefoil.core.map.protocol.ReplicaReport;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.NodeUsage;
import io.trefoil.core.ring.ReplicaSet;
import java.time.Duration;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/// The last report of every node, at one council member.
public final class ReplicaReports {

  /// A report with a lower number than the last one comes late, or from a node that has restarted.
  /// After this time without a report it is a restarted node.
  private static final Duration PACKET_LIFE = Duration.ofSeconds(2);

  /// The most nodes that report although they are no members.
  static final int GUESTS = 100;

  /// The oldest report first.
  private final SequencedMap<NodeId, Heard> heard = new LinkedHashMap<>();

  private long changes;

  /// The members of [#unreportedIn] of which there is no report.
  private final Set<NodeId> unreported = new TreeSet<>();

  /// Empty if they have to be found again.
  private Optional<ClusterMap> unreportedIn = Optional.empty();

  private record Heard(
      Report report,
      long nanos,
      BitSet behind,
      BitSet rechecking,
      BitSet unequal,
      BitSet surplus,
      BitSet damaged) {}

  /// Whether a report of this node can be stored. A node that is about to join reports as well.
  public boolean hasRoomFor(NodeId node, ClusterMap map) {
    return map.contains(node)
        || heard.containsKey(node)
        || heard.size() < map.members().size() + GUESTS;
  }

  /// Stores a report, unless a newer one came before it.
  public void take(NodeId from, Report report, long nanos) {
    var before = heard.get(from);
    if (before == null
        || report.number() > before.report.number()
        || !isSameProcess(report, before.report) && nanos - before.nanos > PACKET_LIFE.toNanos()) {
      var replicaReport = report.replicaReport();
      boolean same =
          before != null
              && before.report.replicaReport().hasSameStates(replicaReport)
              && before.report.machine().equals(report.machine());
      changes += same ? 0 : 1;
      unreported.remove(from);
      heard.putLast(
          from,
          new Heard(
              report,
              nanos,
              bits(replicaReport.behind()),
              bits(replicaReport.rechecking()),
              bits(replicaReport.unequal()),
              bits(replicaReport.surplus()),
              bits(replicaReport.damaged())));
    }
  }

  /// Removes the report of a node whose disk is outdated.
  public void forget(NodeId node) {
    if (heard.remove(node) != null) {
      changes++;
      unreportedIn = Optional.empty();
    }
  }

  /// Removes the reports of nodes that are not members, or are away. When they return, their disks
  /// may be others.
  public void retain(ClusterMap map) {
    List.copyOf(heard.keySet()).stream()
        .filter(node -> map.member(node).filter(m -> !m.status().isGone()).isEmpty())
        .forEach(this::forget);
  }

  /// Removes the reports of nodes that are not members and have stopped reporting. A node that
  /// still reports may be about to join, or have surplus replicas.
  ///
  /// @param silence a node without a report for this long has stopped reporting
  public void forgetSilent(ClusterMap map, Duration silence, long nanos) {
    olderThan(silence, nanos).stream().filter(node -> !map.contains(node)).forEach(this::forget);
  }

  /// The members without a report for this long. Nobody knows how their replicas are now. The
  /// members that do report are not looked at.
  public Set<NodeId> silent(ClusterMap map, Duration silence, long nanos) {
    if (unreportedIn.filter(known -> known == map).isEmpty()) {
      unreportedIn = Optional.of(map);
      unreported.clear();
      map.members().stream()
          .map(MapMember::id)
          .filter(node -> !heard.containsKey(node))
          .forEach(unreported::add);
    }
    var silent = new TreeSet<>(unreported);
    olderThan(silence, nanos).stream().filter(map::contains).forEach(silent::add);
    return silent;
  }

  private List<NodeId> olderThan(Duration age, long nanos) {
    return heard.entrySet().stream()
        .takeWhile(known -> nanos - known.getValue().nanos > age.toNanos())
        .map(Map.Entry::getKey)
        .toList();
  }

  /// Grows whenever a report tells other states of the replicas, or another machine, than the one
  /// before.
  public long changes() {
    return changes;
  }

  /// The last report of a node.
  public Optional<ReplicaReport> of(NodeId node) {
    return Optional.ofNullable(heard.get(node)).map(known -> known.report.replicaReport());
  }

  /// The last report of a node.
  Optional<Report> lastOf(NodeId node) {
    return Optional.ofNullable(heard.get(node)).map(known -> known.report);
  }

  /// Whether a node has restarted since a report. Its process has another start then.
  boolean hasRestarted(NodeId node, Optional<Report> since) {
    return lastOf(node)
        .filter(last -> since.isEmpty() || !isSameProcess(last, since.get()))
        .isPresent();
  }

  /// How much every node stores, in order of node id.
  public List<NodeUsage> nodeUsages() {
    return heard.entrySet().stream()
        .sorted(Map.Entry.comparingByKey())
        .map(known -> usage(known.getKey(), known.getValue().report.replicaReport()))
        .toList();
  }

  private static NodeUsage usage(NodeId node, ReplicaReport replicaReport) {
    return new NodeUsage(node, replicaReport.keys(), replicaReport.bytes());
  }

  /// Whether a node reported, in this epoch or later, that its replica is complete.
  boolean isComplete(NodeId node, int partition, long epoch) {
    var known = heard.get(node);
    return known != null
        && known.report.replicaReport().epoch() >= epoch
        && !known.behind.get(partition);
  }

  /// Whether a node reported, in this epoch or later, that its replica is not complete.
  boolean isBehind(NodeId node, int partition, long epoch) {
    var known = heard.get(node);
    return known != null
        && known.report.replicaReport().epoch() >= epoch
        && known.behind.get(partition);
  }

  /// Whether a node reported, in this epoch or later, that its replica is not complete, and has not
  /// been in an earlier epoch either.
  boolean isLacking(NodeId node, int partition, long epoch) {
    return isBehind(node, partition, epoch) && !heard.get(node).rechecking.get(partition);
  }

  /// The voters of a partition that have a complete replica, in ring order.
  public List<NodeId> complete(int partition, ClusterMap map) {
    var set = map.replicaSet(partition);
    return set.all().stream().filter(n -> isComplete(n, partition, set.epoch())).toList();
  }

  /// The surplus replicas of a node that can be deleted: the node does not vote for the partition,
  /// and the replicas of all voters are complete. None if the node has a newer map
  /// (`ReplicaReportsTest.aNodeWithANewerMapDeletesNothing`): the partition may have gone on
  /// without the node since, and wait for its replica.
  public List<Integer> droppable(NodeId node, ClusterMap map) {
    return of(node).filter(r -> r.epoch() <= map.epoch()).map(ReplicaReport::surplus).stream()
        .flatMap(List::stream)
        .filter(partition -> partition < map.replicaSets().size())
        .filter(partition -> isDroppable(node, partition, map.replicaSet(partition)))
        .toList();
  }

  private boolean isDroppable(NodeId node, int partition, ReplicaSet set) {
    return !set.isMoving()
        && !set.needs(node)
        && set.old().stream().allMatch(voter -> isComplete(voter, partition, set.epoch()));
  }

  /// Whether a node reported, in this epoch or later, that it holds no replica without a vote.
  boolean holdsNothing(NodeId node, int partition, long epoch) {
    var known = heard.get(node);
    return known != null
        && known.report.replicaReport().epoch() >= epoch
        && !known.surplus.get(partition);
  }

  /// Whether a node's replica is complete, and known to be equal to those of all voters.
  boolean isFullyReplicated(NodeId node, int partition, long epoch) {
    return isComplete(node, partition, epoch) && !heard.get(node).unequal.get(partition);
  }

  /// Whether a node reported, in this epoch or later, that its replica is damaged.
  boolean isDamaged(NodeId node, int partition, long epoch) {
    var known = heard.get(node);
    return known != null
        && known.report.replicaReport().epoch() >= epoch
        && known.damaged.get(partition);
  }

  /// The partitions of which some node has reported a damaged replica.
  BitSet damaged() {
    var damaged = new BitSet();
    heard.values().forEach(known -> damaged.or(known.damaged));
    return damaged;
  }

  /// The partitions of which one of these nodes has a surplus replica.
  BitSet surplus(Predicate<NodeId> of) {
    var surplus = new BitSet();
    heard.entrySet().stream()
        .filter(known -> of.test(known.getKey()))
        .forEach(known -> surplus.or(known.getValue().surplus));
    return surplus;
  }

  private static boolean isSameProcess(Report one, Report other) {
    return one.store().start() == other.store().start();
  }

  private static BitSet bits(List<Integer> partitions) {
    var bits = new BitSet();
    partitions.forEach(bits::set);
    return bits;
  }
}
