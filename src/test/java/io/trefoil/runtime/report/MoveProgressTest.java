package io.trefoil.runtime.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.map.protocol.JoinProgress;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.runtime.view.ClusterView.PartitionCounts;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MoveProgressTest {

  private static final long SECOND = 1_000_000_000;

  private final MoveProgress progress = new MoveProgress();

  @Test
  void theTimeLeftFollowsFromTheSpeedSoFar() {
    progress.observe(new PartitionCounts(100, 20, 80, 10, 0, 0, 0), false, false, 0);
    assertEquals(List.of("copying 0/80 null"), shown(0));
    progress.observe(new PartitionCounts(100, 40, 60, 0, 0, 0, 0), false, false, 10 * SECOND);
    assertEquals(List.of("copying 20/80 30"), shown(10));
    progress.observe(new PartitionCounts(100, 100, 0, 0, 0, 0, 0), false, false, 20 * SECOND);
    assertEquals(List.of(), shown(20));
  }

  @Test
  void whatADeadMemberLacksIsCopiedOnlyWhenItIsBack() {
    var counts = new PartitionCounts(100, 25, 0, 0, 75, 0, 0);
    progress.observe(counts, true, false, 0);
    assertEquals(List.of(), shown(0));
    progress.observe(counts, false, false, 0);
    assertEquals(List.of("copying 0/75 null"), shown(0));
  }

  @Test
  void nothingIsCopiedWithoutATargetOrWithoutAMajority() {
    progress.observe(new PartitionCounts(100, 0, 0, 0, 100, 0, 0), false, true, 0);
    assertEquals(List.of(), shown(0));
    progress.observe(new PartitionCounts(100, 70, 0, 30, 0, 30, 0), true, false, 0);
    assertEquals(List.of(), shown(0));
  }

  @Test
  void aDecommissionLastsUntilNoPartitionNeedsTheMember() {
    var a = MapMember.active(new NodeId(1), "a", "", 1, new Address("a", 1));
    var members = List.of(a.with(MemberStatus.LEAVING));
    var here = ReplicaSet.of(1, List.of(a.id()));
    var there = ReplicaSet.of(2, List.of(new NodeId(2)));
    progress.mapAdopted(members, List.of(here, here), 0);
    progress.mapAdopted(members, List.of(here, there), SECOND);
    assertEquals(List.of("decommission 1/2 4"), shown(4));
    progress.mapAdopted(members, List.of(there, there), 5 * SECOND);
    assertEquals(List.of(), shown(5));
  }

  @Test
  void aJoinIsShownWithItsWholeShareInsteadOfTheCopying() {
    var a = MapMember.active(new NodeId(1), "a", "", 1, new Address("a", 1)).joining(true);
    progress.observe(new PartitionCounts(100, 20, 80, 10, 0, 0, 0), false, false, 0);
    progress.observe(List.of(new JoinProgress(a, 80, 60, Optional.empty())), 0);
    assertEquals(List.of("join 20/80 null"), shown(0));
    progress.observe(List.of(new JoinProgress(a, 80, 40, Optional.empty())), 10 * SECOND);
    assertEquals(List.of("join 40/80 20"), shown(10));
    progress.observe(List.of(new JoinProgress(a, 60, 25, Optional.empty())), 11 * SECOND);
    assertEquals(List.of("join 35/60 null"), shown(11), "a smaller share is no progress");
    progress.observe(List.of(new JoinProgress(a, 60, 9, Optional.of("b is away"))), 30 * SECOND);
    assertEquals(List.of("join 51/60 null"), shown(30));
    assertEquals(
        "a cannot finish joining: b is away.", progress.activities(0).getFirst().message());
  }

  private List<String> shown(long second) {
    return progress.activities(second * SECOND).stream()
        .map(
            one ->
                "%s %d/%d %s"
                    .formatted(one.kind(), one.done(), one.total(), one.secondsLeft().orElse(null)))
        .toList();
  }
}
