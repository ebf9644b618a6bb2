package io.trefoil.core.membership.state;

import static io.trefoil.core.membership.OneNode.SELF;
import static io.trefoil.core.membership.OneNode.accused;
import static io.trefoil.core.membership.OneNode.alive;
import static io.trefoil.core.membership.OneNode.claim;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.membership.protocol.Claim;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class GossipBufferTest {

  private static final int ROOM = 1_000;
  private final GossipBuffer gossip = new GossipBuffer(SELF);

  @Test
  void ownClaimsGoFirstThenDeadThenSuspectThenAlive() {
    gossip.add(alive(4, 0));
    gossip.add(accused(3, 0, MemberState.SUSPECT, 9));
    gossip.add(accused(2, 0, MemberState.DEAD, 9));
    gossip.add(alive(1, 1));

    assertEquals(
        List.of(MemberState.ALIVE, MemberState.DEAD, MemberState.SUSPECT, MemberState.ALIVE),
        take().stream().map(Claim::state).toList());
  }

  @Test
  void refutationsGoAmongAccusationsTheLeastSentFirst() {
    Claim accusation = accused(2, 0, MemberState.SUSPECT, 9);
    gossip.add(alive(4, 0));
    gossip.add(accusation);
    assertEquals(List.of(accusation), gossip.take(accusation.encodedBytes(), 9, NodeId.NONE));
    gossip.addRefutation(alive(3, 1));

    assertEquals(List.of(alive(3, 1), accusation, alive(4, 0)), take());
  }

  @Test
  void newestClaimTakesTheSlotOfItsSubject() {
    gossip.add(alive(2, 0));
    gossip.add(accused(2, 0, MemberState.SUSPECT, 9));

    assertEquals(List.of(accused(2, 0, MemberState.SUSPECT, 9)), take());
  }

  @Test
  void leastSentGoesFirstWhenRoomIsShort() {
    int one = alive(2, 0).encodedBytes();
    gossip.add(alive(2, 0));
    assertEquals(List.of(alive(2, 0)), gossip.take(one, 9, NodeId.NONE));

    gossip.add(alive(3, 0));

    assertEquals(List.of(alive(3, 0)), gossip.take(one, 9, NodeId.NONE));
  }

  @Test
  void claimIsSentSoManyTimesAndNoMore() {
    gossip.add(accused(2, 0, MemberState.DEAD, 9));

    for (int i = 0; i < 5; i++) {
      assertEquals(1, gossip.take(ROOM, 5, NodeId.NONE).size());
    }
    assertTrue(gossip.isEmpty());
  }

  @Test
  void aliveClaimHeardFromOthersIsSentLessOften() {
    gossip.add(alive(2, 0));
    gossip.heardAgain(alive(2, 0));

    take();
    assertEquals(1, gossip.take(ROOM, 5, NodeId.NONE).size());
    assertTrue(gossip.isEmpty(), "heard once counts as sent three times");
  }

  @Test
  void accusationHeardFromOthersIsSentInFull() {
    Claim dead = accused(2, 0, MemberState.DEAD, 9);
    gossip.add(dead);
    gossip.heardAgain(dead);
    gossip.heardAgain(dead);

    for (int i = 0; i < 5; i++) {
      assertEquals(List.of(dead), gossip.take(ROOM, 5, NodeId.NONE));
    }
  }

  @Test
  void packetIsNeverOverfilled() {
    for (int n = 2; n < 100; n++) {
      gossip.add(alive(n, 0));
    }

    int bytes = take().stream().mapToInt(Claim::encodedBytes).sum();

    assertTrue(bytes <= ROOM && bytes > ROOM - 150, "filled " + bytes + " of " + ROOM);
  }

  @Test
  void mostSentOfTheLeastImportantGivesWayWhenTooManyWait() {
    gossip.add(alive(2, 0));
    assertEquals(1, take().size());
    for (int n = 3; n < 3_000; n++) {
      gossip.add(accused(n, 0, MemberState.DEAD, 9));
    }

    assertEquals(2_048, gossip.size());
    assertTrue(take().stream().noneMatch(c -> c.state() == MemberState.ALIVE));
  }

  @Test
  void receiverIsNotToldAboutItself() {
    gossip.add(alive(2, 0));
    gossip.add(claim(3, 1, 0, MemberState.ALIVE));

    assertEquals(List.of(alive(3, 0)), gossip.take(ROOM, 5, new NodeId(2)));
  }

  private List<Claim> take() {
    return gossip.take(ROOM, 5, NodeId.NONE);
  }
}
