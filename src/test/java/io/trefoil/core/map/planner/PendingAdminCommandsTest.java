package io.trefoil.core.map.planner;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.GenesisSettings;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapMessage.Answered;
import io.trefoil.core.map.protocol.MapMessage.ChangeStatus;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.ring.Partitions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// What an operator asked for, kept by the steward.
final class PendingAdminCommandsTest {

  private static final LivenessSnapshot SEEN = LivenessSnapshot.EMPTY;

  /// The node that the operator asked.
  private static final NodeId ASKED = new NodeId(9);

  private final PendingAdminCommands pendingCommands = new PendingAdminCommands();
  private final ClusterMap four =
      new GenesisSettings(4, new Partitions(4), 3, 8, ClusterVersion.OLDEST, false)
          .found(
              7, IntStream.rangeClosed(1, 4).mapToObj(PendingAdminCommandsTest::member).toList());

  @Test
  void aWishStaysUntilTheMapSaysSo() {
    assertEquals(Optional.empty(), pendingCommands.heard(ASKED, leave(1, 2), four, SEEN, 0));
    assertEquals(Map.of("node-2", MemberStatus.LEAVING), pendingCommands.byName());

    pendingCommands.inForce(without(2));

    assertEquals(Map.of(), pendingCommands.byName());
    assertEquals(
        Optional.of(new Answered(1, Optional.empty())),
        pendingCommands.heard(ASKED, leave(1, 2), without(2), SEEN, 0));
  }

  @Test
  void twoWishesMakeRoomForEachOther() {
    pendingCommands.heard(ASKED, leave(1, 2), four, SEEN, 0);

    assertEquals(
        Optional.of(refused(2, 3)), pendingCommands.heard(ASKED, leave(2, 3), four, SEEN, 0));
  }

  /// Found by seed 500353 of turmoil: commands to two stewards left two members for three replicas.
  @Test
  void aWishThatAnotherStewardsMapLeavesNoRoomForIsDropped() {
    pendingCommands.heard(ASKED, leave(1, 2), four, SEEN, 0);

    pendingCommands.inForce(without(3));

    assertEquals(Map.of(), pendingCommands.byName());
    assertEquals(
        Optional.of(refused(1, 2)), pendingCommands.heard(ASKED, leave(1, 2), without(3), SEEN, 0));
  }

  @Test
  void anAdminCommandThatNobodyRepeatsIsForgotten() {
    pendingCommands.heard(ASKED, leave(1, 2), four, SEEN, 0);
    pendingCommands.heard(ASKED, leave(1, 2), four, SEEN, 10);

    pendingCommands.forgetOld(PendingAdminCommands.MEMORY.toNanos() + 10);
    assertEquals(Map.of("node-2", MemberStatus.LEAVING), pendingCommands.byName());
    pendingCommands.forgetOld(PendingAdminCommands.MEMORY.toNanos() + 11);
    assertEquals(Map.of(), pendingCommands.byName());
  }

  /// Otherwise one loop of commands makes the steward's memory grow.
  @Test
  void anAdminCommandTooManyIsNotHeardUntilAnotherIsForgotten() {
    for (int number = 1; number <= PendingAdminCommands.MAX_PENDING; number++) {
      pendingCommands.heard(ASKED, leave(number, 2), four, SEEN, 0);
    }

    pendingCommands.heard(ASKED, leave(0, 1), four, SEEN, 1);
    assertEquals(Map.of("node-2", MemberStatus.LEAVING), pendingCommands.byName());

    pendingCommands.forgetOld(PendingAdminCommands.MEMORY.toNanos() + 1);
    pendingCommands.heard(
        ASKED, leave(0, 1), four, SEEN, PendingAdminCommands.MEMORY.toNanos() + 1);
    assertEquals(Map.of("node-1", MemberStatus.LEAVING), pendingCommands.byName());
  }

  private ClusterMap without(int leaver) {
    List<MapMember> members =
        four.members().stream()
            .map(m -> m.id().equals(member(leaver).id()) ? m.with(MemberStatus.LEAVING) : m)
            .toList();
    return four.next(members, four.council(), four.replicaSets());
  }

  private static ChangeStatus leave(long number, int node) {
    return new ChangeStatus(number, "node-" + node, MemberStatus.LEAVING, 0);
  }

  private static Answered refused(long number, int node) {
    String why =
        "removing 'node-" + node + "' would leave 2 members, but the replication factor is 3";
    return new Answered(number, Optional.of(why));
  }

  private static MapMember member(int node) {
    NodeId id = new NodeId(node);
    return MapMember.active(id, "node-" + node, "", 1, new Address("10.0.0." + node, 7400));
  }
}
