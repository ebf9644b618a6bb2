package io.trefoil.core.register;

import static io.trefoil.core.register.RegisterNetwork.to;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.RuleTest;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Record;
import io.trefoil.core.node.Message;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.TransactionStep.Commit;
import io.trefoil.core.register.protocol.RegisterMessage.Accept;
import io.trefoil.core.register.protocol.RegisterMessage.Accepted;
import io.trefoil.core.register.protocol.RegisterMessage.Vote;
import io.trefoil.core.ring.ReplicaSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A coordinator that is a voter counts its own vote. Node 0 is the proposer.
class EarlyAnswersTest extends TransactionScript {

  private void start(Set<Rule> rules) {
    startWith(rules);
    network.distanceMillis = 30;
    committed(ask(transfer(1), ALL));
    network.run(100);
  }

  @Test
  void anOverwriteNeedsNoAnswerOfAnyOtherVoterAtItsProposer() {
    start(Rule.ALL);
    long number = network.ask(2, put("new"));

    network.deliver(
        packet -> !(packet.message() instanceof Accepted && RegisterNetwork.from(packet) != 0));

    assertEquals(
        2, assertInstanceOf(Outcome.Done.class, network.outcomes.get(number)).acknowledgements());
    network.site(0).crash();
    assertEquals("new", read(1, 2));
  }

  @Test
  void aLockGoesToItsCoordinatorAsItsSecondVoter() {
    start(Rule.ALL);
    long number = network.ask(2, transfer(5));

    network.deliver(
        step(Commit.class, A)
            .negate()
            .and(
                packet ->
                    !(packet.message() instanceof Accepted && RegisterNetwork.from(packet) != 0)));

    committed(network.outcomes.get(number));
    assertTrue(network.site(2).register(B).record().flatMap(Record::lock).isPresent());
    assertFalse(network.site(1).register(B).record().flatMap(Record::lock).isPresent());
  }

  /// The ballot is even on the coordinator's disk, as after a copy during a move.
  @RuleTest(Rule.COUNT_OWN_VOTE)
  void theProposersVoteAloneAcknowledgesNothing(Set<Rule> rules) {
    start(rules);
    long number = network.ask(2, put("new"));
    network.deliver(packet -> to(packet) == 0);
    network.site(2).copy(KEY, network.site(0));
    assertTrue(network.packets.stream().anyMatch(packet -> packet.message() instanceof Vote));

    network.deliver(packet -> !(packet.message() instanceof Accept));

    assertFalse(network.outcomes.containsKey(number));
  }

  @Test
  void aCoordinatorThatHasLeftTheEpochDoesNotVote() {
    start(Rule.ALL);
    long number = network.ask(2, put("new"));
    adopt(FIRST.moving(2, ids(0, 2, 3)), 2);

    network.deliver(packet -> to(packet) != 1);

    assertFalse(network.outcomes.containsKey(number));
  }

  @Test
  void aSnapshotsPauseHoldsVotesBack() {
    start(Rule.ALL);
    List<Vote> votes = collect(Vote.class);
    write(put("new"), 2, 0, 1);

    assertTrue(new Message.OfRegister(votes.getFirst()).showsVotes());
  }

  @ParameterizedTest
  @CsvSource({"0, 15, 3, 2", "30, 14, 3, 2", "30, 15, 5, 2", "30, 15, 3, 3"})
  void noneIsSentOnLoopbackInAnOlderClusterToFiveVotersOrToAnOutsider(
      int millis, int version, int voters, int coordinator) {
    network.distanceMillis = millis;
    network.version = version;
    adopt(ReplicaSet.of(1, ids(0, 1, 2, 4, 5).subList(0, voters)), 0, 1, 2, 3, 4, 5);
    write(put("old"), 0, 1, 2, 3, 4, 5);
    List<Vote> votes = collect(Vote.class);

    write(put("new"), coordinator, 0, 1, 2, 4, 5);

    assertTrue(votes.stream().allMatch(vote -> vote.answer().results().isEmpty()), votes::toString);
    assertTrue(millis > 0 || votes.isEmpty(), "near nodes do not even note their own votes");
  }
}
