package io.trefoil.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import io.trefoil.client.NotDoneException;
import io.trefoil.client.Operation;
import io.trefoil.client.Outcome;
import io.trefoil.client.StandIn;
import io.trefoil.client.StandIn.Reply;
import io.trefoil.client.StandIns;
import io.trefoil.client.Trefoil;
import io.trefoil.client.TrefoilBuilder;
import io.trefoil.client.Value;
import io.trefoil.client.WriteOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Calls that share a request. The outcomes that a real node gives are compared elsewhere. */
class SharingTest extends StandIns {
  private static final String BATCH = "/v1/kv:unordered";
  private static final String DONE = "{'status':200,'version':'1','value':'shared'}";
  private static final long NEVER = RetryPolicy.FOREVER.toNanos();

  private volatile Reply ofBatch = Reply.NEVER;
  private volatile Reply ofOthers = Reply.done("alone");
  private final StandIn node =
      node(
          exchange ->
              (exchange.getRequestURI().toString().equals(BATCH) ? ofBatch : ofOthers)
                  .to(exchange));

  @Test
  void aSlowKeyHoldsUpNoOtherCallOfItsRequest() {
    var isFree = new CountDownLatch(1);
    ofBatch =
        exchange -> {
          answer(exchange, "quick", DONE);
          isFree.await();
          answer(exchange, "slow", DONE);
          exchange.close();
        };
    Trefoil store = inGroupsOf(2, builder(node));

    var slow = store.async().get("slow");
    assertEquals("shared", store.get("quick").orElseThrow().text());

    assertFalse(slow.isDone());
    isFree.countDown();
    assertEquals("shared", slow.join().orElseThrow().text());
    assertEquals(List.of(BATCH), targets());
  }

  @Test
  void requestsThatTakeLongHoldUpNoLaterCall() {
    ofOthers = Reply.NEVER;
    Trefoil store = sharing(new Sharing.Rules(4, 2, 2_000_000, 20_000_000, 100), builder(node));
    var _ = IntStream.range(0, 50).mapToObj(i -> store.async().get("slow" + i)).toList();
    StandIn.await(() -> operationsSeen() == 50);
    ofOthers = Reply.done("1");
    ofBatch = exchange -> answer(exchange, "quick", DONE);

    assertTrue(store.get("quick").isPresent());
  }

  @Test
  void aBusyClientSharesAndAnIdleOneDoesNot() {
    ofBatch = this::answerAll;
    Trefoil store = sharing(new Sharing.Rules(4, 1, NEVER, NEVER, 10), builder(node));
    IntStream.range(0, 10).forEach(i -> store.get("k" + i));
    assertFalse(targets().contains(BATCH));

    ofOthers = Reply.NEVER;
    for (int i = 1; i <= 5; i++) {
      int expected = 10 + i;
      var _ = store.async().get("open" + i);
      StandIn.await(() -> node.seen.size() == expected);
    }
    var calls = IntStream.range(0, 10).mapToObj(i -> store.async().get("k" + i)).toList();

    calls.forEach(call -> assertEquals("shared", call.join().orElseThrow().text()));
    assertEquals(16, node.seen.size());
  }

  @Test
  void aQueuedCallLeavesAFrozenNodeAsNotDone() {
    node.isFrozen = true;
    StandIn other = node(Reply.done(""));
    Trefoil store = inGroupsOf(2, builder(node, other));

    store.put("k", "v");

    assertEquals(List.of(), targets());
    assertEquals(List.of("/v1/kv/k"), other.seen.stream().map(StandIn.Seen::target).toList());
  }

  @Test
  void aCallThatEndsWhileItQueuesIsNeverSent() {
    ofBatch = this::answerAll;
    Trefoil store = inGroupsOf(2, builder(node));
    Trefoil hasty = store.withTimeout(Duration.ofMillis(300));
    store.get("locks/finds-the-cluster");

    assertThrows(NotDoneException.class, () -> hasty.put("late", "v"));
    StandIn.await(
        () -> {
          var _ = store.async().put("other", "v");
          return targets().contains(BATCH);
        });

    assertTrue(node.seen.stream().noneMatch(each -> each.body().contains("late")));
  }

  @Test
  void aCutResponseLeavesOnlyTheWritesWithoutAnOutcomeInDoubt() {
    ofBatch =
        exchange -> {
          answer(exchange, "answered", DONE);
          throw new IOException("cut");
        };
    Trefoil store = inGroupsOf(3, builder(node).retryTimeout(Duration.ZERO));

    var answered = run(store, Operation.put("answered", "v"));
    var open = run(store, Operation.put("open", "v"));
    var read = run(store, Operation.get("read"));

    assertInstanceOf(Outcome.Done.class, answered.join());
    assertInstanceOf(Outcome.Unknown.class, open.join());
    assertEquals("alone", read.join().orThrow().text());
  }

  @Test
  void aWriteInDoubtIsRepeatedAloneWithItsIdempotencyKey() {
    ofBatch = Reply.BROKEN;

    inGroupsOf(1, builder(node)).put("k", "v");

    assertEquals(List.of(BATCH, "/v1/kv/k"), targets());
    assertEquals(
        operations().get(0).path("idempotencyKey").asText(),
        node.headers(HttpCall.IDEMPOTENCY_KEY).get(1));
  }

  @Test
  void aCancelledCallLeavesTheOthersAlone() {
    var isCancelled = new CountDownLatch(1);
    ofBatch =
        exchange -> {
          isCancelled.await();
          answerAll(exchange);
        };
    Trefoil store = inGroupsOf(2, builder(node));
    var kept = store.async().put("kept", "v");
    var cancelled = store.async().put("cancelled", "v");
    StandIn.await(() -> !node.seen.isEmpty());

    cancelled.cancel(true);
    StandIn.await(() -> nodesOf(store).openCalls.get() == 1);
    isCancelled.countDown();

    assertEquals("1", kept.join().version());
    assertEquals(List.of(BATCH), targets());
  }

  @Test
  void theConnectionIsClosedWhenNobodyWaits() {
    var isClosed = new CompletableFuture<IOException>();
    ofBatch =
        exchange -> {
          try {
            while (true) {
              answer(exchange, "answered", DONE);
              Thread.sleep(10);
            }
          } catch (IOException closed) {
            isClosed.complete(closed);
          }
        };
    Trefoil store = inGroupsOf(2, builder(node));
    var open = store.async().get("open");
    store.get("answered");

    open.cancel(true);

    StandIn.await(isClosed::isDone);
  }

  /** The first is what a node of an earlier release says. */
  @ParameterizedTest
  @CsvSource({
    "404, no-such-path",
    "400, bad-request",
    "413, value-too-large",
    "429, overloaded",
    "403, forbidden"
  })
  void aRejectedRequestSettlesNoCall(int status, String name) {
    ofBatch = Reply.problem(status, name, "none");
    Trefoil store = inGroupsOf(2, builder(node).retryTimeout(Duration.ZERO));

    var write = run(store, Operation.put("a", "v"));
    var read = run(store, Operation.get("b"));

    assertInstanceOf(Outcome.Done.class, write.join());
    assertEquals("alone", read.join().orThrow().text());
  }

  @ParameterizedTest
  @CsvSource({"false", "true"})
  void sharingPausesAfterARejectionOrALargeValue(boolean isLarge) {
    String large = StandIn.document(413, "value-too-large", "none");
    ofBatch =
        isLarge
            ? exchange -> {
              answer(exchange, "k", large);
              exchange.close();
            }
            : Reply.problem(400, "bad-request", "none");
    Trefoil store = inGroupsOf(1, builder(node));

    long begun = System.nanoTime();
    IntStream.range(0, 10).forEach(_ -> assertEquals("alone", store.get("k").orElseThrow().text()));

    long seconds = Duration.ofNanos(System.nanoTime() - begun).toSeconds();
    assertTrue(targets().stream().filter(BATCH::equals).count() <= 1 + seconds);
  }

  @Test
  void whatDoesNotGainOrMustNotWaitGoesAlone() {
    Trefoil store = inGroupsOf(1, builder(node));

    store.put("large", Value.of(new byte[SharedRequest.MAX_VALUE_BYTES + 1], "a/b"));
    store.put("locks/renewed", "holder");
    store.put("kept", "v", WriteOptions.defaults().keepTtl());
    store.run(Operation.getNearest("near"));

    assertEquals(4, targets().stream().filter(target -> !target.equals(BATCH)).count());
  }

  @Test
  void onlyANodeThatIsReachedDirectlyShares() {
    StandIn proxy = node(Reply.done(""));
    node.routes =
        "{'cluster':'c1','nodes':[{'name':'%1$s','address':'%1$s'}],'proposers':[0]}"
            .formatted(node)
            .replace('\'', '"');
    proxy.routes = node.routes;
    Trefoil store = client(proxy, node);

    StandIn.await(
        () -> store.get("k").isPresent() && nodesOf(store).all.get(1).sharing.isPresent());

    assertTrue(nodesOf(store).all.get(0).sharing.isEmpty());
  }

  @Test
  void aDistanceIsToldFromWaitingDespiteSlowKeys() {
    var latencies = new Latencies();
    long now = System.nanoTime();
    long later = now + Duration.ofSeconds(6).toNanos();

    latencies.add(0, 1_000, now);
    IntStream.range(0, 500).forEach(_ -> latencies.add(6_000, 4_000, now));
    assertEquals(0.9, latencies.waitingShare(now), 0.01);
    assertEquals(4_000, (double) latencies.usual(now), 200);

    latencies.add(0, 10_000, now + Duration.ofSeconds(2).toNanos());
    assertEquals(0.9, latencies.waitingShare(now), 0.01, "one late call is no longer path");

    IntStream.range(0, 500).forEach(i -> latencies.add(0, i % 10 == 5 ? 9_000_000 : 30_000, later));
    assertEquals(0, latencies.waitingShare(later), 0.1);
  }

  /** A client whose calls queue until there are so many. */
  private Trefoil inGroupsOf(int calls, TrefoilBuilder builder) {
    return sharing(new Sharing.Rules(0, 0, NEVER, NEVER, calls), builder);
  }

  private Trefoil sharing(Sharing.Rules rules, TrefoilBuilder builder) {
    Trefoil store = open(builder.routing(false));
    nodesOf(store).all.forEach(each -> each.share(nodesOf(store), rules));
    return store;
  }

  private static Nodes nodesOf(Trefoil store) {
    return store.unwrap(Transport.class).nodes;
  }

  private static <T> CompletableFuture<Outcome<T>> run(Trefoil store, Operation<T> operation) {
    return CompletableFuture.supplyAsync(() -> store.run(operation), Thread::startVirtualThread);
  }

  private List<String> targets() {
    return node.seen.stream().map(StandIn.Seen::target).toList();
  }

  private long operationsSeen() {
    return node.seen.stream().mapToLong(each -> Math.max(1, each.body().lines().count())).sum();
  }

  /** Those of the last batch. */
  private List<JsonNode> operations() {
    return node.seen.stream()
        .filter(each -> each.target().equals(BATCH))
        .toList()
        .getLast()
        .body()
        .lines()
        .map(line -> Json.parse(line.getBytes(StandardCharsets.UTF_8)))
        .toList();
  }

  private static String keyOf(JsonNode operation) {
    return operation.path("key").asText();
  }

  private void answerAll(HttpExchange exchange) throws IOException {
    for (JsonNode operation : operations()) {
      answer(exchange, keyOf(operation), DONE);
    }
    exchange.close();
  }

  private void answer(HttpExchange exchange, String key, String outcome) throws IOException {
    if (exchange.getResponseCode() < 0) {
      exchange.sendResponseHeaders(200, 0);
    }
    int index = operations().stream().map(SharingTest::keyOf).toList().indexOf(key);
    String line = "{'index':" + index + "," + outcome.substring(1) + "\n";
    exchange.getResponseBody().write(line.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    exchange.getResponseBody().flush();
  }
}
