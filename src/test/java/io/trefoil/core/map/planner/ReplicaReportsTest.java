package io.trefoil.core.map.planner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.GenesisSettings;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapMessage.Report;
import io.trefoil.core.map.protocol.MapMessage.StoreProgress;
import io.trefoil.core.map.protocol.ReplicaReport;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.NodeUsage;
import io.trefoil.core.ring.Partitions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// What a council member remembers of the reports it gets.
final class ReplicaReportsTest {

  private static final NodeId MEMBER = new NodeId(1);
  private static final NodeId OTHER = new NodeId(2);
  private static final Duration SILENCE = Duration.ofSeconds(10);
  private static final ClusterMap MAP =
      new GenesisSettings(1, new Partitions(4), 3, 8, ClusterVersion.OLDEST, false)
          .found(7, List.of(MapMember.active(MEMBER, "a", "", 1, new Address("10.0.0.1", 7400))));

  private final ReplicaReports reports = new ReplicaReports();

  @Test
  void aNodeThatIsNoMemberIsForgottenWhenItStopsReporting() {
    report(MEMBER, List.of());
    report(OTHER, List.of(3));
    reports.forgetSilent(MAP, SILENCE, SILENCE.toNanos());
    assertTrue(reports.of(OTHER).isPresent());
    long changes = reports.changes();
    reports.forgetSilent(MAP, SILENCE, SILENCE.toNanos() + 1);
    assertTrue(reports.of(OTHER).isEmpty());
    assertTrue(reports.of(MEMBER).isPresent());
    assertEquals(changes + 1, reports.changes());
  }

  /// Otherwise each council member would check all partitions twice a second while clients write.
  @Test
  void moreKeysAreNoChangeOfTheReplicas() {
    report(MEMBER, List.of());
    long changes = reports.changes();
    var grown = new ReplicaReport(1, List.of(), List.of(), List.of(), List.of(), List.of(), 5, 500);
    reports.take(MEMBER, SampleReports.of(2, grown), 0);
    assertEquals(changes, reports.changes());
    assertEquals(List.of(new NodeUsage(MEMBER, 5, 500)), reports.nodeUsages());

    var unequal =
        new ReplicaReport(1, List.of(), List.of(), List.of(2), List.of(), List.of(), 5, 500);
    reports.take(MEMBER, SampleReports.of(3, unequal), 0);
    assertEquals(changes + 1, reports.changes());
  }

  @Test
  void onlyAFewNodesThatAreNoMembersReport() {
    for (int guest = 0; guest <= ReplicaReports.GUESTS; guest++) {
      var node = new NodeId(100 + guest);
      assertTrue(reports.hasRoomFor(node, MAP));
      report(node, List.of());
    }
    assertFalse(reports.hasRoomFor(new NodeId(99), MAP));
    assertTrue(reports.hasRoomFor(MEMBER, MAP));
  }

  @Test
  void aReplicaIsDroppableWhenItsNodeDoesNotVoteAndAllVotersAreComplete() {
    report(OTHER, List.of(2, 3));
    assertEquals(List.of(), reports.droppable(OTHER, MAP));
    report(MEMBER, List.of());
    assertEquals(List.of(2, 3), reports.droppable(OTHER, MAP));
  }

  /// A council member that has missed some maps does not know that the partition waits for the
  /// replica.
  @Test
  void aNodeWithANewerMapDeletesNothing() {
    report(MEMBER, List.of());
    var newer = new ReplicaReport(2, List.of(), List.of(), List.of(), List.of(3), List.of(), 0, 0);
    reports.take(OTHER, SampleReports.of(1, newer), 0);
    assertEquals(List.of(), reports.droppable(OTHER, MAP));
  }

  /// It had sent few reports before, so their numbers do not tell.
  @Test
  void aNodeThatRestartsSoonAfterItsStartIsNoticed() {
    NodeId node = new NodeId(1);
    reports.take(node, report(3, 7), 0);
    Optional<Report> before = reports.lastOf(node);
    reports.take(node, report(4, 7), 1);
    assertFalse(reports.hasRestarted(node, before));
    reports.take(node, report(9, 8), 2);
    assertTrue(reports.hasRestarted(node, before));
  }

  private static Report report(long number, long start) {
    return new Report(
        number, ReplicaReport.nothing(1), new StoreProgress(start, 1, 0, 0), List.of(), "");
  }

  private void report(NodeId from, List<Integer> surplus) {
    var replicaReport =
        new ReplicaReport(1, List.of(), List.of(), List.of(), surplus, List.of(), 0, 0);
    reports.take(from, SampleReports.of(1, replicaReport), 0);
  }
}
