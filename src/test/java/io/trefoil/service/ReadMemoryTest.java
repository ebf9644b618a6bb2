package io.trefoil.service;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.UniEmitter;
import io.trefoil.WaitLimit;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReadMemoryTest {

  private static final int MANY = 1_000;

  private final List<ReadMemory.Share> served = new ArrayList<>();
  private final List<Throwable> refused = Collections.synchronizedList(new ArrayList<>());
  private final List<UniEmitter<? super String>> work = new ArrayList<>();
  private final Budget budget = Budget.ofBytes("reads", 100, () -> 0);
  private int clients;
  private ReadMemory memory = new ReadMemory(budget, 10, WaitLimit.MAX_WAIT);

  private void ask() {
    ask("client " + clients++);
  }

  private void ask(String client) {
    memory.use(client, Runnable::run, this::begin).subscribe().with(_ -> {}, refused::add);
  }

  private Uni<String> begin(ReadMemory.Share share) {
    served.add(share);
    return Uni.createFrom().emitter(work::add);
  }

  @Test
  void requestsWaitInTheirOrderUntilThereIsRoomForALargeValue() {
    for (int i = 0; i < 7; i++) {
      ask();
    }
    assertEquals(5, served.size());
    work.getFirst().complete("done");
    work.getLast().complete("done");
    assertEquals(7, served.size());
  }

  @Test
  void largeValuesAreNeverMoreThanTheMemory() {
    ask();
    ReadMemory.Share share = served.getFirst();
    assertEquals(4, share.reserve(MANY), "half of the rest is for others");
    int read = 0;
    for (int next = 4; next > 0; next = share.reserve(MANY)) {
      share.add(next * 10L);
      read += next;
    }
    assertEquals(10, read);
  }

  @Test
  void smallValuesAreReadHoweverManyOthersRead() {
    for (int i = 0; i < 5; i++) {
      ask();
    }
    ReadMemory.Share share = served.getFirst();
    for (int i = 0; i < 10; i++) {
      assertTrue(share.reserve(MANY) > 0);
      share.add(1);
    }
  }

  @Test
  void whatARequestDidNotNeedIsForOthers() {
    ask();
    assertEquals(4, served.getFirst().reserve(MANY));
    served.getFirst().add(4);
    assertEquals(1, served.getFirst().reserve(1));
    for (int i = 0; i < 4; i++) {
      ask();
    }
    assertEquals(5, served.size());
  }

  @Test
  void aValueLargerThanTheMemoryIsReadAlone() {
    memory = new ReadMemory(budget, MANY, WaitLimit.MAX_WAIT);
    ask();
    ask();
    assertEquals(1, served.size());
    assertEquals(1, served.getFirst().reserve(MANY));
    work.getFirst().complete("done");
    assertEquals(2, served.size());
  }

  @Test
  void nobodyWaitsForEver() {
    memory = new ReadMemory(budget, MANY, Duration.ofMillis(1));
    ReadMemory.Share all = memory.begin("all");
    all.keep(100);
    ask();
    await().atMost(WaitLimit.MAX_WAIT).until(() -> refused.size() == 1);
    all.close();
    assertEquals(List.of(), served);
    assertDoesNotThrow(() -> memory.begin("all").keep(100), "the refused one holds nothing");
  }

  @Test
  void aClientDoesNotWaitBehindTheRequestsOfAnother() {
    IntStream.range(0, MANY).forEach(_ -> ask("greedy"));
    assertEquals(3, served.size());

    ask("modest");
    assertEquals(4, served.size());
  }

  @Test
  void whatFailsOrIsGivenUpHoldsNothing() {
    memory = new ReadMemory(budget, MANY, WaitLimit.MAX_WAIT);
    memory
        .use(
            "a",
            Runnable::run,
            _ -> {
              throw new IllegalStateException("no");
            })
        .subscribe()
        .with(_ -> {}, refused::add);
    ask();
    work.getFirst().fail(new IllegalStateException("no"));
    memory.use("a", Runnable::run, this::begin).subscribe().with(_ -> {}).cancel();
    ask();
    assertEquals(3, served.size());
    assertEquals(2, refused.size());
  }

  @Test
  void aRequestThatHasWaitedGoesOnInItsOwnContext() {
    IntStream.range(0, 5).forEach(_ -> ask());
    Vertx vertx = Vertx.vertx();
    try {
      Context own = vertx.getOrCreateContext();
      var asked = new CompletableFuture<CompletableFuture<Context>>();
      Uni<Context> request =
          memory.use(
              "a",
              task -> own.runOnContext(_ -> task.run()),
              _ -> Uni.createFrom().item(Vertx.currentContext()));
      own.runOnContext(_ -> asked.complete(request.subscribeAsCompletionStage()));
      CompletableFuture<Context> answer = asked.join();
      work.getFirst().complete("done");
      assertEquals(own, answer.join());
    } finally {
      vertx.close();
    }
  }
}
