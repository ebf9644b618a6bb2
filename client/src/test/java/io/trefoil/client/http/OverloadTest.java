package io.trefoil.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.client.NotDoneException;
import io.trefoil.client.Operation;
import io.trefoil.client.RequestObserver;
import io.trefoil.client.StandIn;
import io.trefoil.client.StandIn.Reply;
import io.trefoil.client.StandIns;
import io.trefoil.client.Trefoil;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Times are only checked from below, so a busy machine cannot fail these tests. */
@NullUnmarked
class OverloadTest extends StandIns {
  private static final String DONE = "{\"status\":204,\"version\":\"v1\"}";
  private static final String REFUSED = StandIn.document(429, "overloaded", "none");
  private static final Reply BUSY = Reply.of(429, REFUSED);
  private static final Reply OK = Reply.done("1");
  private static final HttpCall READ = HttpCall.get("/v1/kv/k");
  private static final HttpCall WRITE =
      HttpCall.delete("/v1/kv/k").with(HttpCall.IDEMPOTENCY_KEY, "a");

  private final List<Long> arrivals = new CopyOnWriteArrayList<>();
  private Nodes nodes;

  @AfterEach
  void closeNodes() {
    if (nodes != null) {
      nodes.close();
    }
  }

  @Test
  void theNextRoundWaitsForTheLongestRetryAfter() {
    StandIn first = node(timed(NO_QUORUM.with("Retry-After", "1")), timed(OK));
    client(first, node(NO_QUORUM)).get("k");
    assertPausedForASecond();
  }

  @Test
  void theRetryAfterOfAProxyCounts() {
    client(node(timed(Reply.of(429, "slow down").with("Retry-After", "1")), timed(OK))).get("k");
    assertPausedForASecond();
  }

  @Test
  void aRefusedOperationOfABatchWaits() {
    StandIn node = node(timed(outcomes(DONE, REFUSED)), timed(outcomes(DONE)));
    client(node).batch(List.of(Operation.get("a"), Operation.delete("b")));
    assertPausedForASecond();
  }

  @Test
  void aRefusedReadOfABatchWaits() {
    StandIn node = node(timed(outcomes(DONE, REFUSED)), timed(outcomes(DONE)));
    client(node)
        .unwrap(Transport.class)
        .batch(List.of(Operation.get("a").json(), Operation.get("b").json()), false);
    assertPausedForASecond();
  }

  @Test
  void aRefusedOperationWaitsAlthoughAnEarlierAttemptIsInDoubt() {
    StandIn node = node(Reply.BROKEN, timed(outcomes(REFUSED)), timed(outcomes(DONE)));
    client(node).batch(List.of(Operation.delete("a"))).get(0).orThrow();
    assertPausedForASecond();
  }

  @Test
  void aRefusedWatchWaits() {
    Reply begun = Reply.begun("event: begin\ndata: {}\n\n");
    client(node(timed(BUSY.with("Retry-After", "1")), timed(begun)))
        .watchPrefix("", change -> {})
        .close();
    assertPausedForASecond();
  }

  @Test
  void otherRequestsWaitForANodeThatHasAskedForAPause() {
    Trefoil store = withoutRetries(node(timed(BUSY.with("Retry-After", "1")), timed(OK)));
    assertThrows(NotDoneException.class, () -> store.get("a"));
    store.get("b");
    assertPausedForASecond();
  }

  @Test
  void otherRequestsTurnToAnotherNode() {
    StandIn busy = node(BUSY.with("Retry-After", "1000"));
    Trefoil store = open(builder(busy, node(OK)).bulk());
    store.unwrap(Transport.class).send(store.endpoints().get(0), READ);
    for (int i = 0; i < 6; i++) {
      store.get("k");
    }
    assertEquals(1, busy.seen.size());
  }

  @Test
  void aRequestSpendsOnlyHalfOfItsTimeOnThePauseOfAnother() {
    Trefoil store = withoutRetries(node(BUSY.with("Retry-After", "1000"), OK));
    assertThrows(NotDoneException.class, () -> store.get("a"));
    Transport hurried = store.unwrap(Transport.class).withTimeout(Duration.ofMillis(600));
    StandIn.await(() -> hurried.send(READ) instanceof Answer.Done);
  }

  @Test
  void aKeyWithoutAQuorumDoesNotPauseItsNode() {
    connect(System::nanoTime, node(NO_QUORUM.with("Retry-After", "1000")));
    failover(StandIn.LONG, Duration.ZERO).send(READ);
    assertFalse(nodes.all.get(0).isPaused(1));
  }

  @Test
  void withoutBudgetARefusedRequestWaitsUntilThereIsSome() throws InterruptedException {
    StandIn node = node(BUSY, OK);
    connectWithoutBudget(node);
    Thread caller = Transport.newThread(() -> failover(StandIn.LONG, StandIn.LONG).send(READ));
    caller.start();
    StandIn.await(() -> node.seen.size() == 1);
    caller.join(500);
    assertEquals(1, node.seen.size());
    nodes.budget.giveBack();
    caller.join();
    assertEquals(2, node.seen.size());
    assertTrue(nodes.budget.tryTake(), "the retry has succeeded, so its token is back");
  }

  @Test
  void aBatchThatIsRefusedAgainDoesNotGetItsTokenBack() {
    connectWithoutBudget(node(BUSY, outcomes(REFUSED)));
    nodes.budget.giveBack();
    StandIn.await(
        () -> {
          new Batch(delete(), false, failover(Duration.ofMillis(600), StandIn.LONG)).run();
          return nodes.all.get(0).isPaused(1);
        });
    assertFalse(nodes.budget.tryTake());
  }

  @Test
  void leavingADeadNodeAndResolvingAnUnknownOutcomeNeedNoBudget() {
    connectWithoutBudget(DEAD, node(Reply.problem(503, "outcome-unknown", "unknown"), BUSY, OK));
    assertInstanceOf(Answer.Done.class, failover(StandIn.LONG, StandIn.LONG).send(WRITE));
  }

  @Test
  void aBulkJobNeedsNoBudget() {
    connectWithoutBudget(node(BUSY, OK));
    var policy = new RetryPolicy(StandIn.LONG, StandIn.LONG, true);
    assertInstanceOf(
        Answer.Done.class, new Failover(nodes, nodes.all, policy, Optional.empty()).send(READ));
  }

  @Test
  void withoutBudgetThereIsNoHedge() {
    StandIn other = node(OK);
    connectWithoutBudget(slowNode(), other);
    assertInstanceOf(Answer.Done.class, failover(StandIn.LONG, StandIn.LONG).send(READ));
    assertEquals(List.of(), other.seen);
  }

  @Test
  void aRequestThatIsAsSlowAsUsualIsNotHedged() {
    StandIn other = node(OK);
    connect(System::nanoTime, slowNode(), other);
    for (int i = 0; i < 20; i++) {
      nodes.stayWith(nodes.all.get(0), Duration.ofSeconds(2).toNanos());
    }
    long begun = System.nanoTime();
    failover(StandIn.LONG, StandIn.LONG).send(READ);
    assertTrue(other.seen.isEmpty() || System.nanoTime() - begun > Duration.ofSeconds(5).toNanos());
  }

  @Test
  void aBulkJobRetriesRefusalsBeyondItsRetryTimeoutWhileItMakesProgress() {
    // The throttle's clock stands still, so the job has always just made progress.
    Throttle throttle = new Throttle(1, 1, () -> 0);
    Reply late =
        exchange -> {
          Thread.sleep(2_100);
          BUSY.to(exchange);
        };
    Transport http =
        open(builder(node(late, outcomes(DONE))).bulk().retryTimeout(Duration.ofSeconds(2)))
            .unwrap(Transport.class);
    assertInstanceOf(KeyResult.Done.class, http.batch(delete(), false, throttle).get(0));
  }

  @Test
  void aBulkJobWithoutProgressGivesUp() {
    Transport http =
        open(builder(node(BUSY)).bulk().retryTimeout(Duration.ofMillis(200)))
            .unwrap(Transport.class);
    var failed = (KeyResult.Failed) http.batch(delete(), false, new Throttle(1, 1)).get(0);
    assertEquals("overloaded", failed.problem().name());
  }

  /** A node that fails its probes, and answers well after a hedge would be due. */
  private StandIn slowNode() {
    StandIn slow =
        node(
            exchange -> {
              Thread.sleep(1_300);
              OK.to(exchange);
            });
    slow.probeReply = Reply.NEVER;
    return slow;
  }

  private void connectWithoutBudget(Object... endpoints) {
    connect(() -> 0, endpoints);
    for (int i = 0; i < RetryBudget.CAPACITY; i++) {
      nodes.budget.tryTake();
    }
  }

  private void connect(LongSupplier budgetClock, Object... endpoints) {
    nodes =
        new Nodes(
            Stream.of(endpoints).map(each -> Endpoint.parse(each.toString())).toList(),
            new Credentials(List.of(HttpCall.DEADLINE, "60s"), Optional.empty(), Optional.empty()),
            Optional.empty(),
            InstantSource.system(),
            new RetryBudget(budgetClock),
            RequestObserver.NONE,
            false,
            ClusterBinding.movable());
  }

  private Failover failover(Duration timeout, Duration retryTimeout) {
    return new Failover(
        nodes, nodes.all, new RetryPolicy(timeout, retryTimeout, false), Optional.empty());
  }

  private Reply timed(Reply reply) {
    return exchange -> {
      arrivals.add(System.nanoTime());
      reply.to(exchange);
    };
  }

  private void assertPausedForASecond() {
    Duration pause = Duration.ofNanos(arrivals.get(1) - arrivals.get(0));
    assertTrue(pause.toMillis() >= 1_000, pause.toString());
  }

  private static List<ObjectNode> delete() {
    return List.of(Transport.named(Operation.delete("k").json()));
  }

  private static Reply outcomes(String... outcomes) {
    return Reply.done("{\"outcomes\":[" + String.join(",", outcomes) + "]}");
  }
}
