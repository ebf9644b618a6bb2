package io.trefoil.core.register;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.IdempotencyRow;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.core.register.protocol.RegisterMessage.Accept;
import io.trefoil.core.register.protocol.RegisterMessage.Applied;
import io.trefoil.core.register.protocol.RegisterMessage.Promised;
import io.trefoil.core.register.protocol.RegisterMessage.Recall;
import io.trefoil.core.register.protocol.RegisterMessage.Recalled;
import io.trefoil.core.register.protocol.RegisterMessage.StoreOutcomes;
import io.trefoil.core.register.protocol.RegisterSettings;
import io.trefoil.core.ring.Partitions;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The outcomes of many Idempotency-Keys of one key, in its dedup state and in its idempotency
/// table.
class IdempotencyKeysTest extends RegisterScript {
  /// So many that most outcomes are in the idempotency table.
  private static final int MANY = 40;

  @ParameterizedTest
  @ValueSource(ints = {0, MANY})
  void anotherRequestWithTheSameIdempotencyKeyIsInvalid(int later) {
    Version first = write(once(put("0")), 3, 0, 1, 2);
    count(later);
    var reused = new Outcome.Invalid(ChangeResult.Cause.IDEMPOTENCY_KEY_REUSED);
    for (Request other :
        List.of(
            put("1"),
            put("0", new Condition.Present()),
            put("0").expiringAfter(9),
            DELETE,
            add(1))) {
      assertEquals(reused, ask(once(other), 4, 0, 1, 2), other.toString());
    }
    assertEquals(first, write(once(put("0")).within(500), 4, 0, 1, 2));
    assertEquals(String.valueOf(later), read(1, 2));
  }

  @Test
  void repetitionsInOneRoundAreOneChange() {
    network.ask(0, put("0"));
    List<Long> asked = Stream.of(3, 4, 5).map(node -> network.ask(node, once(add(1)))).toList();
    network.settle();
    assertEquals(1, asked.stream().map(network.outcomes::get).distinct().count());
    assertEquals("1", read(1, 2));
  }

  @Test
  @Tag("slow")
  void messagesDoNotGrowWithTheChangesBefore() {
    List<RegisterMessage> messages = collect(RegisterMessage.class);
    Outcome first = count(5_000).getFirst();
    int most = messages.stream().mapToInt(IdempotencyKeysTest::results).max().orElseThrow();
    assertTrue(most <= 20, most + " results in one message");
    assertTrue(messages.size() < 15 * 5_000, messages.size() + " messages");
    assertEquals(first, ask(once(add(1), 1), 4, 0, 1, 2));
    assertEquals("5000", read(1, 2));
  }

  @Test
  void outcomesOutlastRestarts() {
    List<Outcome> told = count(MANY);
    IntStream.range(0, NODES).forEach(node -> network.site(node).start());
    assertEquals(told, count(MANY));
  }

  @Test
  void outcomesOutlastTheDeletionOfTheirKey() {
    List<Outcome> told = count(MANY);
    write(DELETE, 0, 1, 2);
    network.run(RegisterSettings.DEFAULT_IDEMPOTENCY.minusSeconds(5));
    assertEquals(told, count(MANY));
    assertEquals(ABSENT, read(1, 2));
  }

  @Test
  void outcomesMoveWithTheirPartition() {
    List<Outcome> told = count(MANY);
    move(FIRST, ids(3, 4, 5), 0, 1, 2, 3, 4, 5);
    for (int i = 0; i < MANY; i++) {
      assertEquals(told.get(i), ask(once(add(1), i + 1), 3, 4, 5));
    }
  }

  @Test
  void eachVoterRemovesItsRowsAloneWhenTheirTimeIsOver() {
    count(MANY);
    assertTrue(network.site(2).keys().size() > MANY / 2);
    network.run(RegisterSettings.DEFAULT_IDEMPOTENCY.toMillis() + 20_000, _ -> false);
    IntStream.range(0, 3).forEach(node -> assertEquals(List.of(KEY), network.site(node).keys()));
    write(once(add(1), 1), 3, 0, 1, 2);
    assertEquals(String.valueOf(MANY + 1), read(1, 2));
    assertEquals(1, network.site(0).register(KEY).dedupState().outcomes().size());
  }

  /// Node 0 was down meanwhile. It has the rows of the first use, and keeps them after its start.
  @Test
  void anIdempotencyKeyThatIsUsedAgainAfterItsTimeHasItsLaterOutcome() {
    count(MANY);
    network.site(0).crash();
    network.run(RegisterSettings.DEFAULT_IDEMPOTENCY.plusSeconds(1));
    Outcome later = ask(once(add(1), 1), 1, 2);
    IntStream.range(2, MANY).forEach(i -> write(once(add(1), i), 1, 2));
    network.site(0).start();
    assertEquals(later, ask(once(add(1), 1), 0, 1));
  }

  @Test
  void rowsAreNoKeysForClients() {
    count(MANY);
    network.run(100);
    Key row = IdempotencyRow.keyOf(KEY, 1);
    assertTrue(network.site(0).keys().contains(row));
    assertFalse(network.site(0).isListed(row));
    assertEquals(1, network.machine(0).keys());
    assertEquals(0, network.machine(0).pendingKeys());
    assertEquals(MANY, network.machine(0).takeChanges().size());
    assertEquals(ABSENT, text(ask(get(row), 0, 1, 2)));
    assertEquals(
        new Outcome.Invalid(ChangeResult.Cause.RESERVED_KEY),
        ask(Request.of(new Operation.Delete(row, new Condition.Always())), 0, 1, 2));
  }

  @Test
  void aRowIsInThePartitionOfItsKeyHoweverLongThatIs() {
    var partitions = new Partitions(1_024);
    for (Key owner : List.of(KEY, new Key("é".repeat(Key.MAX_BYTES / 2)))) {
      assertEquals(partitions.of(owner), partitions.of(IdempotencyRow.keyOf(owner, -1)));
    }
  }

  private static int results(RegisterMessage message) {
    return switch (message) {
      case Accept accept -> accept.proposal().dedupState().size();
      case Promised promised -> promised.dedupState().size();
      case StoreOutcomes request -> request.outcomes().size();
      case Recall recall -> recall.idempotencies().size();
      case Recalled recalled -> recalled.outcomes().size();
      case Applied applied -> applied.results().size();
      case RegisterMessage _ -> 0;
    };
  }
}
