package io.trefoil.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.client.NotDoneException;
import io.trefoil.client.Operation;
import io.trefoil.client.Outcome;
import io.trefoil.client.OutcomeKind;
import io.trefoil.client.StandIn;
import io.trefoil.client.StandIn.Reply;
import io.trefoil.client.StandIns;
import io.trefoil.client.Trefoil;
import io.trefoil.client.UnknownOutcomeException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Test;

@NullUnmarked
class FailoverTest extends StandIns {
  private static final HttpCall ADMIN_COMMAND = HttpCall.post("/v1/cluster/replication", "{}");

  @Test
  void allRepetitionsOfAWriteHaveOneIdempotencyKey() {
    StandIn node =
        node(
            Reply.BROKEN,
            NO_QUORUM,
            Reply.problem(503, "outcome-unknown", "unknown"),
            Reply.done("7"));
    Trefoil store = client(node);
    Operation<Long> add = Operation.add("k", 1);
    assertEquals(7, store.run(add).orThrow());
    store.run(add);
    List<String> names = node.headers(HttpCall.IDEMPOTENCY_KEY);
    assertEquals(Collections.nCopies(4, names.get(0)), names.subList(0, 4));
    assertNotEquals(names.get(0), names.get(4));
  }

  @Test
  void aWriteIsNotRepeatedWhenTheNodesHaveForgottenIt() {
    StandIn node = node(Reply.BROKEN, Reply.done("2"));
    node.probeReply = Reply.done("").with("Trefoil-Idempotency-Time", "1ms");
    assertThrows(UnknownOutcomeException.class, () -> client(node).add("k", 1));
    assertEquals(1, node.seen.size());
  }

  @Test
  void aWriteIsNotRepeatedAfterTheMachineWasSuspendedForLongerThanNodesRememberIt() {
    StandIn node = node(after(Duration.ofHours(1), Reply.BROKEN), Reply.done("2"));
    assertThrows(UnknownOutcomeException.class, () -> client(node).add("k", 1));
    assertEquals(1, node.seen.size());
  }

  @Test
  void aReadIsRepeatedAfterTheMachineWasSuspended() {
    StandIn node = node(after(Duration.ofHours(1), NO_QUORUM), Reply.done("2"));
    assertTrue(client(node).get("k").isPresent());
  }

  @Test
  void aWriteIsNotRepeatedBeforeANodeHasToldForHowLongThatIsSafe() {
    StandIn node = node(Reply.BROKEN, Reply.done("2"));
    node.probeReply =
        exchange ->
            (node.probes.get() == 1
                    ? Reply.BROKEN
                    : Reply.done("").with("Trefoil-Idempotency-Time", "1ms"))
                .to(exchange);
    assertThrows(UnknownOutcomeException.class, () -> client(node).add("k", 1));
    assertEquals(1, node.seen.size());
  }

  @Test
  void unknownAndThenNotDoneIsUnknown() {
    // A stall of the machine may make the second node seem frozen.
    StandIn.await(
        () ->
            assertThrows(
                    UnknownOutcomeException.class,
                    () -> withoutRetries(node(Reply.BROKEN), node(NO_QUORUM)).put("k", "v"))
                .getMessage()
                .contains("quorum-unavailable!"));
    StandIn strict = node(Reply.BROKEN, Reply.problem(403, "forbidden", "none"));
    assertThrows(UnknownOutcomeException.class, () -> client(strict).put("k", "v"));
  }

  @Test
  void aWriteWithoutAnIdempotencyKeyIsRepeatedOnlyIfItWasNotDone() {
    StandIn node = node(NO_QUORUM, Reply.BROKEN, Reply.done(""));
    assertThrows(UnknownOutcomeException.class, () -> send(client(node), ADMIN_COMMAND));
    assertEquals(2, node.seen.size());
  }

  @Test
  void aFrozenNodeIsLeftAndTheClientStaysWithTheNext() {
    StandIn frozen = node();
    StandIn next = node(Reply.done("1"));
    frozen.isFrozen = true;
    Trefoil store = client(frozen, next);
    for (int i = 0; i < 10; i++) {
      assertEquals(1, store.add("k", 1));
    }
    assertTrue(frozen.seen.size() <= 1);
    assertEquals(10, next.seen.size());
  }

  @Test
  void whatCannotBeRepeatedAvoidsAFrozenNode() {
    StandIn frozen = node();
    frozen.isFrozen = true;
    assertEquals(200, send(client(frozen, node(Reply.done(""))), ADMIN_COMMAND).status());
    assertEquals(List.of(), frozen.seen);
  }

  @Test
  void aFrozenNodeDoesNotTurnNotDoneIntoUnknown() {
    StandIn frozen = node();
    frozen.isFrozen = true;
    var thrown =
        assertThrows(
            NotDoneException.class, () -> withoutRetries(node(NO_QUORUM), frozen).put("k", "v"));
    assertEquals("quorum-unavailable", thrown.problem().name());
    assertEquals(List.of(), frozen.seen);
  }

  @Test
  void farNodesTakeWhatCannotBeRepeated() {
    Object[] far = new Object[4];
    for (int i = 0; i < far.length; i++) {
      StandIn node = node(Reply.done(""));
      node.probeReply =
          exchange -> {
            TimeUnit.NANOSECONDS.sleep(Node.QUIET);
            Reply.done("").to(exchange);
          };
      far[i] = node;
    }
    assertEquals(200, send(client(far), ADMIN_COMMAND).status());
  }

  @Test
  void aNodeThatOnlySeemsFrozenCanStillAnswer() {
    StandIn other = node(Reply.NEVER);
    StandIn slow =
        node(
            exchange -> {
              StandIn.await(() -> !other.seen.isEmpty());
              Reply.done("5").to(exchange);
            });
    slow.probeReply = Reply.NEVER;
    assertEquals(5, client(slow, other).add("k", 1));
    assertEquals(1, slow.seen.size());
  }

  @Test
  void aNodeThatAnswersProbesIsNotSilentHoweverLongARequestTakes() {
    long longAgo = System.nanoTime() - StandIn.LONG.toNanos();
    URI address = URI.create("http://a");
    assertFalse(
        new Node(address, node -> CompletableFuture.completedFuture(Node.Sign.READY))
            .isSilent(longAgo));
    assertTrue(
        new Node(address, node -> CompletableFuture.completedFuture(Node.Sign.DOWN))
            .isSilent(longAgo));
  }

  /** A request that looks at a probe only now and then once missed the end of every probe. */
  @Test
  void aProbeThatHasJustTimedOutIsNotReplacedAtOnce() throws InterruptedException {
    List<CompletableFuture<Node.Sign>> probes = new ArrayList<>();
    Node node =
        new Node(
            URI.create("http://a"),
            same -> {
              probes.add(new CompletableFuture<>());
              return probes.get(probes.size() - 1);
            });
    node.probe();
    TimeUnit.NANOSECONDS.sleep(2 * Node.QUIET);
    long endedAt = System.nanoTime();
    probes.get(0).complete(Node.Sign.NONE);
    assertTrue(node.probe().isDone() || System.nanoTime() - endedAt >= Node.QUIET);
  }

  @Test
  void anOverdueRequestToALoadBalancerIsSentOnAnotherConnection() {
    Trefoil store = open(StandIn.client(node(Reply.NEVER, Reply.done(""))));
    assertEquals(200, send(store, HttpCall.get("/v1/cluster").taking(Duration.ZERO)).status());
  }

  @Test
  void theTimeoutCoversTheBody() {
    StandIn node = node(Reply.begun("1"));
    Trefoil store = client(node).withTimeout(Duration.ofMillis(300));
    StandIn.await(
        () ->
            assertThrows(NotDoneException.class, () -> store.get("k"))
                    .getMessage()
                    .equals(node + " did not answer in time")
                && !node.seen.isEmpty());
    StandIn.await(() -> store.run(Operation.add("k", 1)) instanceof Outcome.Unknown);
  }

  @Test
  void theMostTellingCauseIsNamed() {
    Trefoil store =
        withoutRetries(node(NO_QUORUM), node(Reply.problem(503, "not-ready", "none")), DEAD);
    assertEquals(
        "quorum-unavailable",
        assertThrows(NotDoneException.class, () -> store.list("").toList()).problem().name());
    String message =
        assertThrows(
                NotDoneException.class, () -> withoutRetries(DEAD, "127.0.0.1:2").put("k", "v"))
            .getMessage();
    assertTrue(
        message.contains(":1 cannot be reached") && message.contains(":2 cannot be reached"),
        message);
  }

  /**
   * On a busy machine the first attempt may use up the retry timeout. Then the test begins again.
   */
  @Test
  void aDeadClusterCostsTheBulkItsRetryTimeoutOnlyOnce() {
    List<ObjectNode> read = List.of(Operation.get("k").json());
    StandIn.await(
        () -> {
          Transport http =
              open(builder(DEAD).bulk().retryTimeout(Duration.ofMillis(300)))
                  .unwrap(Transport.class);
          return http.batch(read, false).get(0).repetitions() > 0
              && http.batch(read, false).get(0).repetitions() == 0;
        });
  }

  @Test
  void theRetryTimeoutOfABulkIsNotSpentOnWhatCannotBeRepeated() {
    Duration retryTimeout = Duration.ofDays(1);
    Trefoil store =
        open(
            builder(node(Reply.NEVER))
                .bulk()
                .retryTimeout(retryTimeout)
                .timeout(retryTimeout.plusMillis(200)));
    StandIn.await(
        () ->
            store.unwrap(Transport.class).send(ADMIN_COMMAND) instanceof Answer.Failed failed
                && failed.problem().outcome() == OutcomeKind.UNKNOWN);
  }
}
