package io.trefoil.core.membership.dissemination;

import static io.trefoil.core.membership.OneNode.addressOf;
import static io.trefoil.core.membership.OneNode.claim;
import static io.trefoil.core.membership.OneNode.sent;
import static io.trefoil.core.membership.OneNode.wakeOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Notice;
import io.trefoil.core.membership.OneNode;
import io.trefoil.core.membership.protocol.Claim;
import io.trefoil.core.membership.protocol.MembershipAlarm.HealDue;
import io.trefoil.core.membership.protocol.MembershipAlarm.PeriodBegan;
import io.trefoil.core.membership.protocol.MembershipMessage.Join;
import io.trefoil.core.membership.protocol.MembershipMessage.Ping;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.NodeId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SplitHealerTest {

  private static final HealDue DUE = new HealDue();

  @Test
  void nobodyLostNobodyContacted() {
    OneNode node = OneNode.among(5);

    var effects = node.fire(DUE);

    assertTrue(sent(effects, Ping.class).isEmpty() && sent(effects, Join.class).isEmpty());
    assertEquals(Duration.ofSeconds(5), wakeOf(effects, DUE));
  }

  @Test
  void deadMemberIsContactedAndToldThatItIsHeldDead() {
    OneNode node = OneNode.among(2);
    Claim dead = node.learnDeath(2, 0, 3);

    Ping ping = sent(node.fire(DUE), Ping.class).getFirst();

    assertEquals(new NodeId(2), ping.target());
    assertEquals(dead, ping.claims().getFirst());
  }

  @Test
  void contactsAreAsRareAsTheLostAreFew() {
    OneNode node = OneNode.among(100);
    node.learnDeath(2, 0, 3);
    int contacts = 0;
    for (int i = 0; i < 1_000; i++) {
      contacts += sent(node.fire(DUE), Ping.class).size();
    }

    assertTrue(contacts >= 2 && contacts <= 25, contacts + " of 1,000; one in 99 expected");
  }

  @Test
  void memberThatLeftIsNotContacted() {
    OneNode node = OneNode.among(2);
    node.meet(claim(2, 1, 0, MemberState.LEFT));

    for (int i = 0; i < 50; i++) {
      assertTrue(sent(node.fire(DUE), Ping.class).isEmpty());
    }
  }

  @Test
  void seedWhereNoMemberIsIsAskedForEver() {
    OneNode node = OneNode.among(2);
    node.told(new Notice.SeedsResolved(List.of(addressOf(88))));
    int joins = 0;
    for (int i = 0; i < 1_000; i++) {
      node.pass(Duration.ofMillis(500));
      joins += sent(node.fire(new PeriodBegan()), Join.class).size();
    }

    assertEquals(1_000, joins, "one of two members asks it in every period");
  }

  @Test
  void seedAtTheAddressOfALiveMemberIsNotLost() {
    OneNode node = OneNode.among(2);
    node.told(new Notice.SeedsResolved(List.of(addressOf(2), addressOf(1))));

    for (int i = 0; i < 50; i++) {
      assertTrue(sent(node.fire(new PeriodBegan()), Join.class).isEmpty());
    }
  }

  @Test
  void seedsThatAreResolvedAgainReplaceTheOldOnes() {
    OneNode node = new OneNode();
    node.told(new Notice.SeedsResolved(List.of(addressOf(88))));
    node.told(new Notice.SeedsResolved(List.of(addressOf(2))));
    var effects = node.fire(new PeriodBegan());

    assertEquals(1, sent(effects, Join.class).size());
    assertFalse(effects.toString().contains(addressOf(88).toString()));
  }

  @Test
  void deadOrLeftMembersAreForgottenAfterAtMostTwiceTheRetention() {
    OneNode node = OneNode.among(3);
    node.meet(claim(2, 1, 0, MemberState.LEFT));
    node.pass(Duration.ofMinutes(59));
    node.fire(DUE);
    assertTrue(node.swim.claimOf(new NodeId(2)).isPresent());
    node.pass(Duration.ofMinutes(1));
    node.fire(DUE);
    assertTrue(node.swim.claimOf(new NodeId(2)).isPresent());

    node.pass(Duration.ofMinutes(60));
    node.fire(DUE);

    assertTrue(node.swim.claimOf(new NodeId(2)).isEmpty());
  }
}
