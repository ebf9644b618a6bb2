package io.trefoil.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.trefoil.client.StandIn.Reply;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Transactions when nodes fail. */
class TransactionsTest extends StandIns {
  private static final Reply UNKNOWN = Reply.problem(503, "timeout", "unknown");

  @Test
  void theNextNodeGetsTheSameIdempotencyKey() {
    StandIn first = node(Reply.BROKEN);
    StandIn second = node(Reply.done("{\"outcomes\":[{\"value\":\"1\"},{\"value\":\"2\"}]}"));
    second.probeReply = Reply.done("").with("Trefoil-Idempotency-Time", "60000ms");
    Operation<Long> add = Operation.add("a", 1);
    assertEquals(2L, client(first, second).transaction(List.of(add, add)).get(1).orThrow());
    assertNotNull(first.headers("Idempotency-Key").get(0));
    assertEquals(first.headers("Idempotency-Key"), second.headers("Idempotency-Key"));
  }

  @Test
  void aTransactionThatOnlyReadsIsNeverUnknown() {
    Trefoil store = withoutRetries(node(UNKNOWN));
    assertThrows(NotDoneException.class, () -> store.transaction(List.of(Operation.get("a"))));
  }

  @Test
  void aFunctionDoesNotRunAgainAfterAnUnknownCommit() {
    StandIn node = node(Reply.done("1").with("ETag", "\"1\""), UNKNOWN);
    Trefoil store = withoutRetries(node);
    assertThrows(UnknownOutcomeException.class, () -> store.transaction(tx -> tx.add("a", 1)));
    assertEquals(2, node.seen.size());
  }

  @Test
  void optionsThatWouldBeIgnoredAreRejected() {
    Trefoil store = client(DEAD);
    WriteOptions plain = WriteOptions.defaults();
    var rejected = IllegalArgumentException.class;
    assertThrows(rejected, () -> store.put("a", "1", plain.min(0)));
    assertThrows(rejected, () -> store.batch(List.of(Operation.checkAbsent("a"))));
    assertThrows(rejected, () -> store.transaction(List.of(), plain.ttl(Duration.ofHours(1))));
    assertThrows(rejected, () -> store.transaction(tx -> null, plain.idempotencyKey("x")));
    assertThrows(
        rejected, () -> store.transaction(List.of(Operation.get("a").with(plain.ifPresent()))));
  }
}
