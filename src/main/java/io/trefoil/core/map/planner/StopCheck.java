package io.trefoil.core.map.planner;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.ring.Quorum;
import io.trefoil.core.ring.ReplicaSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// What would be missing if only some members stayed: quorums of complete replicas, the council's
/// majority, and space for new values. Pure.
final class StopCheck {

  private final ClusterMap map;
  private final ReplicaReports reports;
  private final TreeSet<NodeId> staying;

  /// Members that stay and have a needed replica that is not complete.
  private final TreeSet<NodeId> incomplete = new TreeSet<>();

  /// Members that are needed and do not stay.
  private final TreeSet<NodeId> away = new TreeSet<>();

  /// @param staying the members that would go on running
  StopCheck(ClusterMap map, ReplicaReports reports, TreeSet<NodeId> staying) {
    this.map = map;
    this.reports = reports;
    this.staying = staying;
  }

  /// What would be missing, as a message with the names of the members concerned; empty if nothing
  /// would.
  ///
  /// @param leaver the member to be stopped; the message does not name it
  Optional<String> missing(NodeId leaver, LivenessSnapshot snapshot) {
    int partitions = 0;
    for (int partition = 0; partition < map.replicaSets().size(); partition++) {
      var set = map.replicaSet(partition);
      boolean served =
          hasQuorum(set.old(), partition, set) && hasQuorum(set.target(), partition, set);
      partitions += served ? 0 : 1;
    }
    var parts = new ArrayList<String>();
    if (partitions > 0) {
      parts.add(partitions + " partitions would be left without a quorum of complete replicas");
    }
    if (!hasCouncil()) {
      parts.add("the council would be left without a majority");
      map.council().stream().filter(n -> !staying.contains(n)).forEach(away::add);
    }
    away.remove(leaver);
    return parts.isEmpty()
        ? Optional.empty()
        : Optional.of(String.join(", ", parts) + causes(snapshot));
  }

  /// The partitions that take new values only as long as a member runs, as a message with the names
  /// of the full disks; empty if there are none. A partition that refuses values already does not
  /// count. So a member with a full disk can be stopped, to give it a larger one.
  Optional<String> missingSpace(NodeId leaver, LivenessSnapshot snapshot) {
    if (!snapshot.isAlive(leaver) || snapshot.isFull(leaver)) {
      return Optional.empty();
    }
    Predicate<NodeId> after = node -> staying.contains(node) && !snapshot.isFull(node);
    List<ReplicaSet> blocked =
        map.replicaSets().stream()
            .filter(set -> isQuorum(set, after.or(leaver::equals)) && !isQuorum(set, after))
            .toList();
    if (blocked.isEmpty()) {
      return Optional.empty();
    }
    String full =
        blocked.stream()
            .flatMap(set -> set.all().stream())
            .filter(snapshot::isFull)
            .distinct()
            .map(node -> name(node) + " has a full disk")
            .sorted()
            .collect(Collectors.joining(", "));
    return Optional.of(blocked.size() + " partitions would take no new values; " + full);
  }

  /// Names a member that stays, and cannot take over the leaver's clients and votes yet; empty if
  /// there is none, or if the leaver does not run.
  Optional<String> starting(NodeId leaver, LivenessSnapshot snapshot) {
    return staying.stream()
        .filter(node -> snapshot.isAlive(leaver) && snapshot.isStarting(node))
        .findFirst()
        .map(node -> name(node) + " has just started, and is not ready yet");
  }

  private static boolean isQuorum(ReplicaSet set, Predicate<NodeId> counts) {
    return Quorum.isMet(set, set.all().stream().filter(counts).toList());
  }

  /// Whether nothing would be lost if the others never returned. What a new voter has is also on a
  /// majority of the old ones.
  boolean isEverythingKept() {
    return hasCouncil()
        && IntStream.range(0, map.replicaSets().size())
            .allMatch(p -> hasQuorum(map.replicaSet(p).old(), p, map.replicaSet(p)));
  }

  private boolean hasCouncil() {
    return map.council().stream().filter(staying::contains).count() * 2 > map.council().size();
  }

  private boolean hasQuorum(List<NodeId> voters, int partition, ReplicaSet set) {
    int complete = 0;
    for (var voter : voters) {
      complete +=
          staying.contains(voter) && reports.isComplete(voter, partition, set.epoch()) ? 1 : 0;
    }
    boolean quorum = complete * 2 > voters.size();
    if (!quorum) {
      voters.forEach(voter -> blame(voter, partition, set));
    }
    return quorum;
  }

  private void blame(NodeId voter, int partition, ReplicaSet set) {
    if (!staying.contains(voter)) {
      away.add(voter);
    } else if (!reports.isComplete(voter, partition, set.epoch())) {
      incomplete.add(voter);
    }
  }

  private String causes(LivenessSnapshot snapshot) {
    var names = new ArrayList<String>();
    away.forEach(
        node ->
            names.add(name(node) + (snapshot.isAlive(node) ? " is about to stop" : " is away")));
    incomplete.forEach(node -> names.add(name(node) + " has replicas to complete"));
    return names.isEmpty() ? "" : "; " + String.join(", ", names);
  }

  private String name(NodeId node) {
    return map.member(node).map(MapMember::name).orElse(node.toString());
  }
}
