package io.trefoil.core.register;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Request;
import io.trefoil.core.ring.ReplicaSet;
import org.junit.jupiter.api.Test;

/// What a replica knows to be chosen, and so may return to a read with `consistency=one`.
class NearestReadsTest extends RegisterScript {

  @Test
  void aReplicaThatIsCutOffAnswersWithAStaleValue() {
    writeAndSettle("a", 0, 1, 2);
    write(put("b"), 0, 1);
    assertEquals("a", readOne(2));
  }

  @Test
  void aValueThatWasJustWrittenIsConfirmedByAnotherReplica() {
    write(put("a"), 0, 1, 2);
    assertEquals("a", readOne(1, 2));
  }

  @Test
  void aValueThatWasWrittenWhileAVoterWasDownNeedsOnlyOneReplica() {
    writeAndSettle("a", 0, 1);
    assertEquals("a", readOne(1));
  }

  @Test
  void aRestartedReplicaShowsNothingThatOnlyItHasAccepted() {
    acceptOnlyAtFirstVoter();
    network.site(0).start();
    assertEquals(NO_ANSWER, readOne(0));
  }

  @Test
  void aRestartedReplicaAnswersAloneOnceItWasFoundEqual() {
    writeAndSettle("a", 0, 1, 2);
    network.site(0).start();
    assertFalse(network.machine(0).toCompare().get(0), "nobody needs a comparison yet");
    assertEquals("a", readOne(0, 1));
    assertTrue(network.machine(0).toCompare().get(0));

    network.machine(0).foundEqual(0, network.now().nanos());
    assertFalse(network.machine(0).toCompare().get(0));
    assertEquals("a", readOne(0));
  }

  @Test
  void aKeyThatHasLeftTheFullListOfPendingKeysIsNotTakenAsChosen() {
    network = new RegisterNetwork(NODES, Rule.ALL, 64 << 10);
    acceptOnlyAtFirstVoter();
    for (int other = 0; other < 50; other++) {
      var put =
          new Operation.Put(new Key("k" + other), Value.of(new byte[1]), new Condition.Always());
      write(Request.of(put), 0, 1);
    }
    assertEquals(NO_ANSWER, readOne(0));
  }

  @Test
  void aCopiedValueIsChosenIfTwoVotersAreAQuorum() {
    acceptOnlyAtFirstVoter();
    network.site(1).copy(KEY, network.site(0));
    assertEquals("open", readOne(1));
    assertEquals("open", read(2, 1));
  }

  @Test
  void aCopiedValueMayNotBeChosenAmongFiveVoters() {
    adopt(ReplicaSet.of(1, ids(0, 1, 2, 3, 4)), 0, 1, 2, 3, 4, 5);
    arrive(hold(put("open"), 5, 0, 2, 3), 0);
    network.site(1).copy(KEY, network.site(0));
    assertEquals(NO_ANSWER, readOne(1));
  }

  @Test
  void aVoterThatReturnsToAForcedPartitionDoubtsItsReplica() {
    acceptOnlyAtFirstVoter();
    ReplicaSet alone = FIRST.forced(2, ids(1), ids(1), ids(0, 2));
    adopt(alone, 0);
    adopt(alone.moving(3, ids(1, 0)), 0);
    assertEquals(NO_ANSWER, readOne(0));
  }

  @Test
  void aReaderThatKnowsTheChosenVersionNeedsNoConfirmation() {
    acceptOnlyAtFirstVoter();
    assertEquals("open", text(ask(Request.of(new Operation.Get(KEY, Consistency.UNCOMMITTED)), 0)));
  }

  private void writeAndSettle(String text, int... nodes) {
    write(put(text), nodes);
    network.run(100, connect(nodes));
  }

  private void acceptOnlyAtFirstVoter() {
    arrive(hold(put("open"), 3, 0, 1), 0);
  }
}
