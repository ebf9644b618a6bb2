package io.trefoil.service;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.Cancellable;
import io.smallrye.mutiny.subscription.UniEmitter;
import io.trefoil.WaitLimit;
import io.trefoil.runtime.RecordedTimers;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AdmissionTest {

  private static final Demand ONE = new Demand(1, 0);

  private static final int LIMIT = 8;
  private static final long TIMEOUT_MILLIS = WaitLimit.MAX_WAIT.toMillis();

  /// Its bytes would need ten minutes, so it counts for longer than a test waits.
  private static final Demand HUGE = new Demand(1, 600 << 20);

  private final Vertx vertx = Vertx.vertx();
  private Admission queue = new Admission(vertx, OptionalInt.of(LIMIT), OptionalInt.empty());

  /// The work that has begun, in this order. It ends when it is completed here.
  private final List<UniEmitter<? super String>> begun = new CopyOnWriteArrayList<>();

  private final List<String> clients = new CopyOnWriteArrayList<>();
  private final List<String> answers = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() {
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }

  /// Makes a queue with room for [#LIMIT] operations, of which only its timer finds out that they
  /// are slow. A request looks only at the oldest work, and that counts for long.
  private void forgetOnlyByTimer(Vertx timers) {
    queue = new Admission(timers, OptionalInt.of(HUGE.weight() + LIMIT), OptionalInt.empty());
    queue
        .withSlot(
            queue.client("oldest"),
            HUGE,
            TIMEOUT_MILLIS,
            _ -> Uni.createFrom().<String>nothing(),
            "late")
        .subscribe()
        .with(answers::add);
  }

  private Cancellable ask(String client, long millis) {
    return ask(client, ONE, millis);
  }

  private Cancellable ask(String client, Demand load, long millis) {
    return queue
        .withSlot(queue.client(client), load, millis, _ -> begin(client), "late")
        .subscribe()
        .with(answers::add);
  }

  private Uni<String> begin(String client) {
    return Uni.createFrom()
        .emitter(
            end -> {
              clients.add(client);
              begun.add(end);
            });
  }

  @Test
  void eachClientHasTheMeanOfItsOwnLastReads() {
    IntStream.range(0, 20).forEach(_ -> queue.client("large").hasRead(1 << 20));
    assertTrue(queue.client("large").readBytes() > 900_000);
    assertEquals(0, queue.client("new").readBytes());

    IntStream.range(0, 60).forEach(_ -> queue.client("large").hasRead(100));
    assertTrue(queue.client("large").readBytes() < 1_000);
  }

  @Test
  void clientsTakeTurns() {
    forgetOnlyByTimer(new RecordedTimers().in(vertx));
    for (int i = 0; i < 2 * LIMIT; i++) {
      ask("many", TIMEOUT_MILLIS);
    }
    ask("few", TIMEOUT_MILLIS);
    ask("few", TIMEOUT_MILLIS);
    assertEquals(LIMIT, clients.indexOf("few"), "the first one need not wait");
    List.copyOf(begun.subList(0, 3)).forEach(first -> first.complete("done"));
    await().atMost(WaitLimit.MAX_WAIT).until(() -> clients.size() == LIMIT + 3);

    assertEquals(LIMIT + 2, clients.lastIndexOf("few"));
  }

  @Test
  void besideManySlowOperationsAClientWithFewNeedNotWait() {
    IntStream.range(0, LIMIT).forEach(_ -> ask("slow", TIMEOUT_MILLIS));
    IntStream.range(0, 2).forEach(_ -> ask("slow", new Demand(LIMIT, 0), TIMEOUT_MILLIS));
    await().atMost(WaitLimit.MAX_WAIT).until(() -> begun.size() == LIMIT + 2);

    IntStream.range(0, 3).forEach(_ -> ask("few", TIMEOUT_MILLIS));

    assertEquals(LIMIT + 4, clients.lastIndexOf("few"));
  }

  @Test
  void aLargeValueCountsAsManyOperations() {
    ask("a", HUGE, TIMEOUT_MILLIS);
    ask("a", 2 * Admission.MAX_SLOT_TIME.toMillis());
    await().atMost(WaitLimit.MAX_WAIT).until(() -> answers.equals(List.of("late")));

    assertEquals(1, begun.size());
  }

  @Test
  void aClientWithNothingUnderWayWaitsOnlyIfItsValueIsLarge() {
    queue = new Admission(vertx, OptionalInt.of(HUGE.weight()), OptionalInt.empty());
    ask("a", HUGE, TIMEOUT_MILLIS);
    ask("large", new Demand(1, 1 << 20), TIMEOUT_MILLIS);
    ask("small", TIMEOUT_MILLIS);

    assertEquals(List.of("a", "small"), clients.subList(0, 2));
  }

  /// The large one counts for longer than this test waits, and leaves room for others.
  @Test
  void whatTakesLongKeepsNobodyWaitingBehindALargeValue() {
    Admission wide = new Admission(vertx, OptionalInt.of(HUGE.weight() + 1), OptionalInt.empty());
    for (Demand load : List.of(HUGE, ONE, ONE)) {
      wide.withSlot(wide.client("a"), load, TIMEOUT_MILLIS, _ -> begin("a"), "late")
          .subscribe()
          .with(answers::add);
    }
    await().atMost(WaitLimit.MAX_WAIT).until(() -> begun.size() == 3);
  }

  @Test
  void whatTakesLongKeepsNobodyWaiting() {
    for (int i = 0; i < 2 * LIMIT; i++) {
      ask("a", TIMEOUT_MILLIS);
    }
    await().atMost(WaitLimit.MAX_WAIT).until(() -> begun.size() == 2 * LIMIT);
  }

  /// Under load the queue is empty again and again. One timer is enough for all that waits.
  @Test
  void oneTimerLooksAfterAllThatWaits() {
    RecordedTimers timers = new RecordedTimers();
    Admission busy = new Admission(timers.in(vertx), OptionalInt.of(1), OptionalInt.empty());
    for (int i = 1; i <= 10; i++) {
      busy.withSlot(busy.client("a"), ONE, TIMEOUT_MILLIS, _ -> begin("a"), "late")
          .subscribe()
          .with(answers::add);
      int expected = i;
      if (i > 1) {
        begun.get(i - 2).complete("done");
      }
      await().atMost(WaitLimit.MAX_WAIT).until(() -> begun.size() == expected);
    }
    assertTrue(timers.millis.size() <= 1, timers.millis.size() + " timers");
  }

  @Test
  void aClientThatLeftWhileItWaitedHasNothingUnderWay() {
    for (int i = 0; i < LIMIT; i++) {
      ask("a", TIMEOUT_MILLIS);
    }
    ask("a", TIMEOUT_MILLIS).cancel();
    List.copyOf(begun).forEach(work -> work.complete("done"));
    var isTold = new CompletableFuture<Void>();
    vertx.runOnContext(isTold::complete);
    isTold.join();

    clients.clear();
    for (int i = 0; i < LIMIT; i++) {
      ask("b", TIMEOUT_MILLIS);
    }
    ask("a", TIMEOUT_MILLIS);
    assertEquals(LIMIT, clients.indexOf("a"), "nobody waits: " + clients);
  }

  /// Otherwise a client could close each connection after its request, and never wait.
  @Test
  void whatHasBegunGoesOnWhenItsClientLeaves() {
    var isEnded = new AtomicBoolean();
    Uni<String> work = begin("b").onTermination().invoke(() -> isEnded.set(true));
    queue
        .withSlot(queue.client("b"), ONE, TIMEOUT_MILLIS, _ -> work, "late")
        .subscribe()
        .with(answers::add)
        .cancel();
    assertFalse(isEnded.get());
  }

  @Test
  void aRequestThatWaitsTooLongIsAnsweredAsLate() {
    forgetOnlyByTimer(vertx);
    for (int i = 0; i < 1 + LIMIT; i++) {
      ask("a", 1);
    }
    await().atMost(WaitLimit.MAX_WAIT).until(() -> answers.equals(List.of("late")));
    assertFalse(begun.isEmpty());
  }
}
