package io.trefoil.runtime.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Event;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.runtime.view.ClusterView.PartitionCounts;
import io.trefoil.runtime.view.Stability;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ChroniclesTest {

  private final List<String> told = new ArrayList<>();
  private long millis;
  private final ClusterChronicle cluster =
      new ClusterChronicle("me", () -> millis, entry -> told.add(entry.message()));

  @Test
  void thousandsOfReplicasAreOneLine() {
    var node = new NodeChronicle("a", () -> millis, entry -> told.add(entry.message()));
    told.clear();
    for (int i = 0; i < 3_000; i++) {
      node.announced(new Event.CopyFinished(i, 1, 1));
      millis += NodeChronicle.QUIET_MILLIS;
      node.tick(false, true);
    }
    node.tick(false, false);
    node.tick(false, false);
    assertEquals(List.of("a has copied 3,000 partitions."), told);
  }

  @Test
  void aTroubleThatComesAndGoesIsTwoLinesAndSlowPacketsAreNoWrongClock() {
    var node =
        new NodeChronicle(
            "a", () -> millis, entry -> told.add(entry.kind() + " " + entry.millis()));
    for (; millis < 100_000; millis += 1_000) {
      node.announced(millis % 2_000 == 0 ? new Event.LeaseLost() : new Event.LeaseHeld());
      node.announced(new Event.ClockSkewed(1_700));
      node.clockCompared(1_700, 1_800);
      node.tick(false, false);
    }
    millis = 200_000;
    node.tick(false, false);
    node.clockCompared(-1_700, 5);
    assertEquals(List.of("started 0", "lease 0", "lease 99000", "clock 200000"), told);
  }

  @Test
  void aSuspicionThatPassesIsNotNoted() {
    Optional<MemberState> before = Optional.empty();
    for (String name : "ALIVE SUSPECT ALIVE SUSPECT DEAD ALIVE".split(" ")) {
      cluster.memberChanged(
          new Event.MemberChanged(new NodeId(1), "a", before, MemberState.valueOf(name)));
      before = Optional.of(MemberState.valueOf(name));
    }
    assertEquals(List.of("a is dead: it does not answer.", "a is back."), told);
  }

  @Test
  void aSuspicionThatLastsIsNotedOnce() {
    var id = new NodeId(1);
    cluster.memberChanged(
        new Event.MemberChanged(id, "a", Optional.of(MemberState.ALIVE), MemberState.SUSPECT));
    cluster.tick();
    assertEquals(List.of(), told);
    millis += ClusterChronicle.SUSPICION_MILLIS;
    cluster.tick();
    cluster.tick();
    cluster.memberChanged(
        new Event.MemberChanged(id, "a", Optional.of(MemberState.SUSPECT), MemberState.ALIVE));
    assertEquals(List.of("a does not answer me.", "a is back."), told);
  }

  @Test
  void onlyChangesOfTheMapAreTold() {
    var a = MapMember.active(new NodeId(1), "a", "", 1, new Address("a", 1));
    var b = MapMember.active(new NodeId(2), "b", "", 1, new Address("b", 1));
    cluster.mapAdopted(List.of(a));
    cluster.mapAdopted(List.of(a, b.joining(true)));
    cluster.mapAdopted(List.of(a, b.joining(true)));
    cluster.mapAdopted(List.of(a, b));
    cluster.mapAdopted(List.of(a.with(MemberStatus.LEAVING), b));
    assertEquals(
        List.of(
            "b is joining the ring.",
            "b has joined, and holds its share.",
            "a is being decommissioned."),
        told);
  }

  @Test
  void aNodeLeavesItsOwnEvictionToItsPeers() {
    var me = MapMember.active(new NodeId(1), "me", "", 1, new Address("me", 1));
    cluster.mapAdopted(List.of(me));
    cluster.mapAdopted(List.of(me.with(MemberStatus.EVICTED)));
    cluster.mapAdopted(List.of(me));
    assertEquals(List.of("me gets its share of the ring back."), told);
  }

  @Test
  void onlyARiseOfTheVersionIsTold() {
    List.of(12, 12, 13, 13).forEach(cluster::versionAdopted);
    assertEquals(1, told.size());
    assertTrue(told.getFirst().contains("has risen from 12 to 13"), told::toString);
  }

  @Test
  void keysAreCalledAvailableOnlyWhenAnOutageEnds() {
    for (int lost : List.of(0, 9, 0)) {
      cluster.observe(new Stability(1, false, new PartitionCounts(9, 0, 0, 0, 9 - lost, lost, 0)));
    }
    assertEquals(
        List.of(
            "Some keys lack a replica.",
            "Keys are unavailable at this node: it reaches too few of their replicas.",
            "All keys are available again. Some keys lack a replica."),
        told);
  }

  @Test
  void healingHasABeginningAndAnEnd() {
    for (int left = 99; left >= 0; left--) {
      cluster.observe(
          new Stability(
              1, left == 0, new PartitionCounts(100, 100 - left, 0, left % 3, left % 2, 0, 0)));
    }
    assertEquals(
        List.of(
            "Some keys lack a replica.",
            "The cluster is stable: all replicas are complete and on the right members."),
        told);
  }
}
