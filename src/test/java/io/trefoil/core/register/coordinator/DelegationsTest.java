package io.trefoil.core.register.coordinator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Now;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.core.register.protocol.RegisterMessage.Delegated;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.protocol.RoundId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DelegationsTest {

  private static final Outcome FOUND = new Outcome.Found(Optional.empty());

  private final List<RegisterMessage> sent = new ArrayList<>();
  private final RegisterTurn turn =
      new RegisterTurn(
          new Now(0, 0),
          effect -> {
            if (effect instanceof Effect.Send(Peer _, RegisterMessage message)) {
              sent.add(message);
            }
          });
  private final Delegations delegations = new Delegations();

  @Test
  void anOperationRunsOnceAndItsAnswerIsRepeated() {
    RoundId roundId = new RoundId(1, 1);
    assertTrue(delegations.begin(peer(1), roundId, turn));
    assertFalse(delegations.begin(peer(1), roundId, turn), "it is open");
    assertEquals(List.of(), sent);
    Delegated answer = new Delegated(roundId, FOUND);
    delegations.end(peer(1), answer, turn);
    assertFalse(delegations.begin(peer(1), roundId, turn));
    assertEquals(List.of(answer, answer), sent);
  }

  @Test
  void aRefusalIsRepeatedWithoutTheValue() {
    RoundId roundId = new RoundId(1, 1);
    Version version = new Version(Ballot.ZERO);
    Record large = Record.of(version, new Value(new byte[1_000], ""));
    delegations.begin(peer(1), roundId, turn);
    delegations.end(peer(1), new Delegated(roundId, new Outcome.Refused(Optional.of(large))), turn);
    delegations.begin(peer(1), roundId, turn);
    Outcome known = new Outcome.Refused(Optional.of(Record.tombstone(version)));
    assertEquals(new Delegated(roundId, known), sent.getLast());
  }

  /// Thousands of them would fill the heap.
  @Test
  void aReadOfALargeValueIsNotRemembered() {
    RoundId roundId = new RoundId(1, 1);
    Record large = Record.of(new Version(Ballot.ZERO), new Value(new byte[2_000], ""));
    delegations.begin(peer(1), roundId, turn);
    delegations.end(peer(1), new Delegated(roundId, new Outcome.Found(Optional.of(large))), turn);

    assertFalse(delegations.begin(peer(1), roundId, turn));
    assertEquals(1, sent.size());
  }

  @Test
  void whatIsForgottenDoesNotRunAgain() {
    for (int operation = 1; operation <= Delegations.OPERATIONS + 1; operation++) {
      assertTrue(delegations.begin(peer(1), new RoundId(operation, 1), turn));
    }
    assertFalse(delegations.begin(peer(1), new RoundId(1, 1), turn));
    assertTrue(delegations.begin(peer(2), new RoundId(1, 1), turn), "another sender's");
  }

  @Test
  void aSenderBeyondTheBoundIsRefusedForEver() {
    for (int sender = 1; sender <= Delegations.SENDERS; sender++) {
      assertTrue(delegations.begin(peer(sender), new RoundId(1, 1), turn));
    }
    Peer late = peer(Delegations.SENDERS + 1);
    RoundId roundId = new RoundId(1, 1);
    assertFalse(delegations.begin(late, roundId, turn));
    Outcome notReady = new Outcome.NotDone(new Outcome.Reason.NotReady());
    assertEquals(List.of(new Delegated(roundId, notReady)), sent);
    assertTrue(delegations.begin(peer(1), new RoundId(2, 1), turn), "a known one is not");
    assertFalse(delegations.begin(late, roundId, turn), "nor does a copy of it run later");
    assertFalse(delegations.begin(peer(1), roundId, turn));
  }

  private static Peer peer(int number) {
    return new Peer(new NodeId(number), new Address("10.0.0.1", 7_700));
  }
}
