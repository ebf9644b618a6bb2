package io.trefoil.core.map.planner;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapMessage.MayStop;
import io.trefoil.core.map.protocol.MapMessage.Report;
import io.trefoil.core.model.NodeId;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/// The members that operators are stopping with the steward's permission.
///
/// Two operators may ask at the same time, each about a member that can be stopped alone. Only one
/// may get a yes. So a member counts as stopped as soon as the answer is yes. This ends when its
/// reports show that it has restarted, or after [#RESERVED]. A new steward does not know the
/// reservations and uses only which nodes are alive.
public final class StopReservations {

  /// A permission to stop a member is valid for this long.
  static final Duration RESERVED = Duration.ofSeconds(30);

  private final TreeMap<NodeId, Leave> leaves = new TreeMap<>();

  /// @param report the member's last report before the permission
  private record Leave(long untilNanos, Optional<Report> report) {}

  /// Asks whether a member may be stopped now. The steward remembers a yes, except in a dry run.
  ///
  /// @return a message that says why not; empty if the member may be stopped
  public Optional<String> ask(
      MayStop question,
      ClusterMap map,
      LivenessSnapshot snapshot,
      ReplicaReports reports,
      long nanos) {
    String name = question.name();
    var member =
        map.members().stream()
            .filter(m -> m.name().equals(name) && !m.status().isGone())
            .map(MapMember::id)
            .findFirst();
    if (member.isEmpty()) {
      return Optional.of("no member is called '" + name + "'");
    }
    var leaver = member.get();
    leaves.values().removeIf(leave -> leave.untilNanos <= nanos);
    leaves.entrySet().removeIf(let -> reports.hasRestarted(let.getKey(), let.getValue().report));
    if (!map.hasVote(leaver)) {
      return Optional.empty();
    }
    if (snapshot.isAlive(leaver) && reports.lastOf(leaver).isEmpty()) {
      // Wait for a report. Otherwise the member's first report would look like a restart, and end
      // the reservation too early.
      return Optional.of(name + " has not reported to the steward yet");
    }
    var staying = new TreeSet<NodeId>();
    map.members().stream().map(MapMember::id).filter(snapshot::isAlive).forEach(staying::add);
    staying.removeAll(leaves.keySet());
    staying.remove(leaver);
    var check = new StopCheck(map, reports, staying);
    var missing =
        check
            .missing(leaver, snapshot)
            .or(() -> check.missingSpace(leaver, snapshot))
            .or(() -> check.starting(leaver, snapshot));
    if (missing.isEmpty() && !question.isDryRun()) {
      leaves.put(leaver, new Leave(nanos + RESERVED.toNanos(), reports.lastOf(leaver)));
    }
    return missing;
  }

  /// Whether the cluster can do without a node for good: the old voters of every partition have a
  /// quorum of complete replicas without it, and the council its majority.
  public static boolean isDispensable(
      NodeId node, ClusterMap map, LivenessSnapshot snapshot, ReplicaReports reports) {
    var staying = new TreeSet<NodeId>();
    map.members().stream().map(MapMember::id).filter(snapshot::isAlive).forEach(staying::add);
    staying.remove(node);
    return !map.hasVote(node) || new StopCheck(map, reports, staying).isEverythingKept();
  }
}
