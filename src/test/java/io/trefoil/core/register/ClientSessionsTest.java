package io.trefoil.core.register;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.model.Version;
import io.trefoil.core.register.protocol.RegisterMessage;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A key keeps one outcome for each session, and that is always the latest.
class ClientSessionsTest extends TransactionScript {
  @Test
  void manyWritesOfManySessionsNeedNoTable() {
    var offloads = collect(RegisterMessage.StoreOutcomes.class);
    for (int i = 1; i <= 300; i++) {
      write(add(1).identifiedBy(1 + i % 64, i), 0, 1, 2);
    }

    assertEquals("300", read(0, 1, 2));
    assertEquals(64, network.site(0).register(KEY).dedupState().outcomes().size());
    assertEquals(List.of(), offloads);
  }

  @Test
  void hundredsOfSessionsMoveToTheTableAndAreStillKnown() {
    for (int sequence : List.of(1, 2, 2, 1)) {
      for (int session = 1; session <= 300; session++) {
        ask(add(1).identifiedBy(session, sequence), 0, 1, 2);
      }
    }

    assertEquals("600", read(0, 1, 2));
    assertTrue(network.site(0).register(KEY).dedupState().outcomes().size() < 150);
  }

  @Test
  void aSessionInTheDedupStateIsNotLookedUpInTheTable() {
    count(20);
    write(inSession(add(1), 1), 0, 1, 2);
    var recalls = collect(RegisterMessage.Recall.class);

    Version second = write(inSession(add(1), 2), 0, 1, 2);

    assertEquals(second, write(inSession(add(1), 2), 1, 2));
    assertEquals(List.of(), recalls);
  }

  /// The first row was made by a clock that is ahead, so it expires later. Node 2 never gets the
  /// second.
  @Test
  void theRowWithTheHigherNumberWinsWhateverItsExpiry() {
    setClocks(10_000, 0, 1, 2, 3);
    write(inSession(add(1), 1), 0, 1, 2);
    count(20);
    setClocks(0, 0, 1, 2, 3);
    isLost =
        packet ->
            RegisterNetwork.to(packet) == 2
                && packet.message() instanceof RegisterMessage.StoreOutcomes;
    Version second = write(inSession(add(1), 2), 0, 1, 2);
    count(40);

    assertEquals(second, write(inSession(add(1), 2), 2, 1));
    assertEquals("42", read(0, 1, 2));
  }

  @Test
  void copiesOfATransactionInOneGroupAreAppliedOnce() {
    committed(ask(inSession(transfer(1), 1), ALL));
    network.ask(3, transfer(100));
    network.ask(3, inSession(transfer(10), 2));

    committed(ask(inSession(transfer(10), 2), ALL));

    assertEquals(List.of("-111", "111"), balances(ALL));
  }
}
