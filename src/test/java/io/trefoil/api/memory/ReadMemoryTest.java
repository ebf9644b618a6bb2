package io.trefoil.api.memory;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.UniEmitter;
import io.trefoil.WaitLimit;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Outcome;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReadMemoryTest {

  private static final int MANY = 1_000;

  private final List<ReadMemory.Share> served = new ArrayList<>();
  private final List<Throwable> refused = Collections.synchronizedList(new ArrayList<>());
  private final List<UniEmitter<? super String>> work = new ArrayList<>();
  private ReadMemory memory = new ReadMemory(() -> {}, 100, 10, WaitLimit.LONGEST);

  private void ask() {
    memory.use(this::begin).subscribe().with(_ -> {}, refused::add);
  }

  private Uni<String> begin(ReadMemory.Share share) {
    served.add(share);
    return Uni.createFrom().emitter(work::add);
  }

  private static List<Outcome> values(int count, int bytes) {
    Record record = Record.of(new Version(Ballot.ZERO), Value.of(new byte[bytes]));
    return Collections.nCopies(count, new Outcome.Found(Optional.of(record)));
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
    assertEquals(6, share.reserve(MANY), "half of the rest is for others");
    int read = 0;
    for (int next = 6; next > 0; next = share.reserve(MANY)) {
      share.add(values(next, 10));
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
      share.add(values(1, 1));
    }
  }

  @Test
  void whatARequestDidNotNeedIsForOthers() {
    ask();
    assertEquals(6, served.getFirst().reserve(MANY));
    served.getFirst().add(values(6, 1));
    assertEquals(1, served.getFirst().reserve(1));
    for (int i = 0; i < 4; i++) {
      ask();
    }
    assertEquals(5, served.size());
  }

  @Test
  void aValueLargerThanTheMemoryIsReadAlone() {
    memory = new ReadMemory(() -> {}, 100, MANY, WaitLimit.LONGEST);
    ask();
    ask();
    assertEquals(1, served.size());
    assertEquals(1, served.getFirst().reserve(MANY));
    work.getFirst().complete("done");
    assertEquals(2, served.size());
  }

  @Test
  void nobodyWaitsForEver() {
    memory = new ReadMemory(() -> {}, 100, MANY, Duration.ofMillis(1));
    ReadMemory.Share all = memory.begin();
    all.keep(100);
    ask();
    await().atMost(WaitLimit.LONGEST).until(() -> refused.size() == 1);
    all.close();
    assertEquals(List.of(), served);
    assertDoesNotThrow(() -> memory.begin().keep(100), "the refused one holds nothing");
  }

  @Test
  void howeverManyAreRefusedTogetherTheyHoldNothing() {
    var isFull = new AtomicBoolean();
    Runnable unread =
        () -> {
          if (isFull.get()) {
            throw new IllegalStateException("full");
          }
        };
    memory = new ReadMemory(unread, 100, MANY, WaitLimit.LONGEST);
    int waiting = 20 * MANY;
    for (int i = 0; i <= waiting; i++) {
      ask();
    }
    isFull.set(true);
    work.getFirst().complete("done");
    assertEquals(waiting, refused.size());
    isFull.set(false);
    ask();
    assertEquals(2, served.size());
  }

  @Test
  void whatFailsOrIsGivenUpHoldsNothing() {
    memory = new ReadMemory(() -> {}, 100, MANY, WaitLimit.LONGEST);
    memory
        .use(
            _ -> {
              throw new IllegalStateException("no");
            })
        .subscribe()
        .with(_ -> {}, refused::add);
    ask();
    work.getFirst().fail(new IllegalStateException("no"));
    memory.use(this::begin).subscribe().with(_ -> {}).cancel();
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
      Uni<Context> request = memory.use(_ -> Uni.createFrom().item(Vertx.currentContext()));
      own.runOnContext(_ -> asked.complete(request.subscribeAsCompletionStage()));
      CompletableFuture<Context> answer = asked.join();
      work.getFirst().complete("done");
      assertEquals(own, answer.join());
    } finally {
      vertx.close();
    }
  }
}
