package io.trefoil.core.map.planner;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.machine.Now;
import io.trefoil.core.map.Neighbourhood;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.GenesisSettings;
import io.trefoil.core.map.protocol.Liveness.Presence;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapMessage.Report;
import io.trefoil.core.map.protocol.ReplicaReport;
import io.trefoil.core.map.protocol.ReplicationHealth;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.ring.Partitions;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// What the council makes out of the map, of which nodes are alive, and of what nodes report.
final class ReplicationAuditTest {

  private static final int PARTITIONS = 4;

  private final Neighbourhood seen = new Neighbourhood();
  private final ReplicaReports reports = new ReplicaReports();
  private final Set<NodeId> silent = new TreeSet<>();
  private final ClusterMap map =
      new GenesisSettings(3, new Partitions(PARTITIONS), 3, 8, ClusterVersion.OLDEST, false)
          .found(7, IntStream.rangeClosed(1, 3).mapToObj(ReplicationAuditTest::member).toList());

  ReplicationAuditTest() {
    for (int node = 1; node <= 3; node++) {
      seen.see(member(node), Presence.ALIVE, Duration.ZERO);
      report(node, List.of());
    }
  }

  @Test
  void allThereAndCompleteIsFullyReplicated() {
    assertEquals(new ReplicationHealth(1, PARTITIONS, PARTITIONS, 0, 0, 0, 0, 0), summary());
  }

  @Test
  void aMemberThatIsAwayLeavesAQuorum() {
    seen.see(member(3), Presence.DEAD, Duration.ZERO);
    assertEquals(new ReplicationHealth(1, PARTITIONS, 0, 0, 0, PARTITIONS, 0, 0), summary());
  }

  @Test
  void twoThatAreAwayLeaveNone() {
    seen.see(member(2), Presence.DEAD, Duration.ZERO);
    seen.see(member(3), Presence.UNREACHABLE, Duration.ZERO);
    assertEquals(new ReplicationHealth(1, PARTITIONS, 0, 0, 0, 0, PARTITIONS, 0), summary());
  }

  /// A voter whose replica is damaged does not vote: beside a dead one it is one too many.
  @Test
  void aDamagedReplicaDoesNotCountTowardsAQuorum() {
    report(2, List.of(1));
    assertEquals(new ReplicationHealth(1, PARTITIONS, PARTITIONS - 1, 0, 0, 1, 0, 0), summary());
    seen.see(member(3), Presence.DEAD, Duration.ZERO);
    assertEquals(new ReplicationHealth(1, PARTITIONS, 0, 0, 0, PARTITIONS - 1, 1, 0), summary());
  }

  @Test
  void replicasThatAreNotComparedYetAreUnverified() {
    reports.take(
        new NodeId(2),
        SampleReports.of(
            9,
            new ReplicaReport(1, List.of(), List.of(), List.of(0, 3), List.of(), List.of(), 0, 0)),
        0);
    assertEquals(new ReplicationHealth(1, PARTITIONS, PARTITIONS - 2, 2, 0, 0, 0, 0), summary());
  }

  @Test
  void aReplicaThatIsOnlyComparedAgainIsNotMissing() {
    var report =
        new ReplicaReport(
            1, List.of(0, 1, 3), List.of(0, 3), List.of(), List.of(), List.of(), 0, 0);
    reports.take(new NodeId(2), SampleReports.of(9, report), 0);
    assertEquals(new ReplicationHealth(1, PARTITIONS, 1, 2, 0, 1, 0, 0), summary());
  }

  /// Membership may hold a node alive from which nothing arrives.
  @Test
  void anOldReportVerifiesNothing() {
    silent.add(new NodeId(1));
    assertEquals(new ReplicationHealth(1, PARTITIONS, 0, PARTITIONS, 0, 0, 0, 0), summary());
  }

  /// It left before it had deleted its replicas, and its last report came after the map without it.
  @Test
  void theSurplusReplicasOfANodeThatIsGoneDoNotCount() {
    var last =
        new ReplicaReport(1, List.of(), List.of(), List.of(), List.of(0, 3), List.of(), 0, 0);
    reports.take(new NodeId(4), SampleReports.of(1, last), 0);
    assertEquals(new ReplicationHealth(1, PARTITIONS, PARTITIONS, 0, 0, 0, 0, 0), summary());
  }

  private ReplicationHealth summary() {
    var now = new Now(0, 0);
    var snapshot = new LivenessTracker().observe(map, seen.liveness(now), now);
    var targets = new TargetSets().of(map, map.members());
    return new ReplicationAudit(map, snapshot, reports, silent, targets).findings().summary();
  }

  private void report(int node, List<Integer> damaged) {
    long number = reports.lastOf(new NodeId(node)).map(Report::number).orElse(0L) + 1;
    var replicaReport =
        new ReplicaReport(1, damaged, List.of(), List.of(), List.of(), damaged, 0, 0);
    reports.take(new NodeId(node), SampleReports.of(number, replicaReport), 0);
  }

  private static MapMember member(int node) {
    NodeId id = new NodeId(node);
    return MapMember.active(id, "node-" + node, "", 1, new Address("10.0.0." + node, 7400));
  }
}
