package io.trefoil.service;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.UniEmitter;
import io.trefoil.WaitLimit;
import io.trefoil.core.memory.Allowance;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.impl.VertxInternal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// A value takes 20 bytes of the budget, and a request reserves two. One client may reserve 120
/// bytes, and all clients 280.
class ReadMemoryTest {

  private static final int MANY = 1_000;

  private final Vertx vertx = Vertx.vertx();
  private final List<ReadMemory.Share> served = new CopyOnWriteArrayList<>();
  private final List<Throwable> refused = new CopyOnWriteArrayList<>();
  private final List<UniEmitter<? super String>> work = new CopyOnWriteArrayList<>();
  private final Budget budget = Budget.ofBytes("test", new Allowance(320));
  private ReadMemory memory = new ReadMemory(vertx, budget, 10, WaitLimit.MAX_WAIT);

  @AfterEach
  void close() {
    vertx.close();
  }

  /// Returns the request's share, which it has before it is served.
  private ReadMemory.Share ask(String client) {
    List<ReadMemory.Share> own = new ArrayList<>();
    memory
        .use(
            client,
            new PendingWork(),
            share -> {
              own.add(share);
              return share.await().chain(() -> begin(share));
            })
        .subscribe()
        .with(_ -> {}, refused::add);
    return own.getFirst();
  }

  private Uni<String> begin(ReadMemory.Share share) {
    return Uni.createFrom()
        .emitter(
            done -> {
              work.add(done);
              served.add(share);
            });
  }

  private void awaitServed(int requests) {
    await()
        .pollInterval(Duration.ofMillis(5))
        .atMost(WaitLimit.MAX_WAIT)
        .until(() -> served.size() == requests);
  }

  @Test
  void requestsWaitInTheirOrderUntilThereIsRoom() {
    List<ReadMemory.Share> asked = IntStream.range(0, 10).mapToObj(_ -> ask("a")).toList();
    assertEquals(3, served.size());
    for (int done = 0; done < 7; done++) {
      work.get(done).complete("done");
      awaitServed(4 + done);
    }
    assertEquals(asked, served);
    assertEquals(List.of(), refused);
  }

  @Test
  void aRequestGetsTheMemoryOfAnAnswerThatWasSent() {
    Budget.Hold unread = budget.take("a", 120);
    assertFalse(ask("a").hasReservation());
    unread.close();
    awaitServed(1);
  }

  @Test
  void largeValuesAreNeverMoreThanTheMemory() {
    ReadMemory.Share share = ask("a");
    assertEquals(4, share.reserve(MANY), "half of the rest is for others");
    int read = 0;
    for (int next = 4; next > 0; next = share.reserve(MANY)) {
      share.add(next * 10L);
      read += next;
    }
    assertEquals(8, read);
  }

  @Test
  void smallValuesAreReadHoweverManyOthersRead() {
    IntStream.range(0, 10).forEach(i -> ask("client " + i));
    ReadMemory.Share share = served.getFirst();
    for (int i = 0; i < 10; i++) {
      assertTrue(share.reserve(MANY) > 0);
      share.add(1);
    }
  }

  @Test
  void whatARequestDidNotNeedIsForOthers() {
    ReadMemory.Share share = ask("a");
    assertEquals(4, share.reserve(MANY));
    share.add(4);
    assertEquals(1, share.reserve(1));
    ask("a");
    ask("a");
    assertEquals(3, served.size());
  }

  @Test
  void nobodyWaitsForEver() {
    memory = new ReadMemory(vertx, budget, 10, Duration.ofMillis(1));
    Budget.Hold unread = budget.take("a", 120);
    ReadMemory.Share share = ask("a");
    await().atMost(WaitLimit.MAX_WAIT).until(() -> refused.size() == 1);
    unread.close();
    assertEquals(List.of(), served);
    assertEquals(0, share.reserve(1));
    assertEquals(0, budget.used());
  }

  @Test
  void aClientDoesNotWaitBehindTheRequestsOfAnother() {
    IntStream.range(0, MANY).forEach(_ -> ask("greedy"));
    assertEquals(3, served.size());

    assertTrue(ask("modest").hasReservation());
  }

  @Test
  void whatFailsOrIsGivenUpHoldsNothing() {
    memory
        .use(
            "a",
            new PendingWork(),
            _ -> {
              throw new IllegalStateException("no");
            })
        .subscribe()
        .with(_ -> {}, refused::add);
    ask("a");
    work.getFirst().fail(new IllegalStateException("no"));
    memory.use("a", new PendingWork(), this::begin).subscribe().with(_ -> {}).cancel();
    assertEquals(2, refused.size());
    assertEquals(0, budget.used());
  }

  @Test
  void aRequestThatHasWaitedGoesOnInItsOwnContext() {
    IntStream.range(0, 3).forEach(_ -> ask("a"));
    Context own = ((VertxInternal) vertx).createEventLoopContext();
    var asked = new CompletableFuture<CompletableFuture<Context>>();
    Uni<Context> request =
        memory.use("a", new PendingWork(), share -> share.await().map(_ -> Vertx.currentContext()));
    own.runOnContext(_ -> asked.complete(request.subscribeAsCompletionStage()));
    CompletableFuture<Context> answer = asked.join();
    work.getFirst().complete("done");
    assertEquals(own, answer.join());
  }
}
