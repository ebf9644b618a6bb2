package io.trefoil.service;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.UniEmitter;
import io.trefoil.WaitLimit;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class AdderTest {

  private static final Key KEY = new Key("clicks");
  private static final long PATIENCE_MILLIS = WaitLimit.LONGEST.toMillis();
  private static final Version VERSION =
      new Version(new Ballot(1, HybridTimestamp.ofMillis(1), new NodeId(1), 1));

  private final List<Request> requests = new ArrayList<>();
  private final List<UniEmitter<? super Outcome>> open = new ArrayList<>();
  private final Adder adder = new Adder(this::execute);
  private final List<String> answers = new CopyOnWriteArrayList<>();

  private Uni<Outcome> execute(Request request) {
    return Uni.createFrom()
        .emitter(
            end -> {
              requests.add(request);
              open.add(end);
            });
  }

  private void add(long amount, long millis) {
    adder
        .add(KEY, amount, millis)
        .subscribe()
        .with(
            sum ->
                answers.add(
                    amount + ": " + sum.number() + (sum.version().isPresent() ? " stored" : "")),
            failure -> answers.add(amount + ": failed"));
  }

  private void answer(Outcome outcome) {
    open.removeFirst().complete(outcome);
  }

  /// The first addition takes so long that the time of one that waits for it ends.
  @Test
  void nothingIsAddedForAClientWhoseTimeIsOver() {
    add(1, PATIENCE_MILLIS);
    add(100, 1);
    add(10, PATIENCE_MILLIS);
    await().atMost(WaitLimit.LONGEST).until(() -> answers.equals(List.of("100: failed")));
    answer(new Outcome.Found(Optional.empty()));
    answer(new Outcome.Done(VERSION, 2));
    answer(new Outcome.Found(Optional.empty()));
    answer(new Outcome.Done(VERSION, 2));

    assertEquals(List.of("100: failed", "1: 1 stored", "10: 10 stored"), answers);
    assertEquals("10", written());
  }

  /// Otherwise the write would end without an outcome for all.
  @Test
  void aClientWithLittleTimeLeavesTheOthersTheirs() {
    add(1, PATIENCE_MILLIS);
    add(100, PATIENCE_MILLIS / 2);
    add(10, PATIENCE_MILLIS);
    answer(new Outcome.Found(Optional.empty()));
    answer(new Outcome.Done(VERSION, 2));
    answer(new Outcome.Found(Optional.empty()));

    assertEquals("110", written());
    assertTrue(requests.getLast().timeoutMillis() > PATIENCE_MILLIS / 2);
  }

  /// The others' numbers were never stored. With the version, they could overwrite what they have
  /// not seen.
  @Test
  void onlyTheLastAdditionOfAWriteGetsItsVersion() {
    add(1, PATIENCE_MILLIS);
    add(100, PATIENCE_MILLIS);
    add(10, PATIENCE_MILLIS);
    answer(new Outcome.Found(Optional.empty()));
    answer(new Outcome.Done(VERSION, 2));
    answer(new Outcome.Found(Optional.empty()));
    answer(new Outcome.Done(VERSION, 2));

    assertEquals(List.of("1: 1 stored", "100: 100", "10: 110 stored"), answers);
  }

  @Test
  void anAdditionThatIsTooLargeFailsAlone() {
    add(Long.MAX_VALUE, PATIENCE_MILLIS);
    add(1, PATIENCE_MILLIS);
    add(-1, PATIENCE_MILLIS);
    answer(new Outcome.Found(Optional.empty()));
    answer(new Outcome.Done(VERSION, 2));
    Value largest = new Value(Long.toString(Long.MAX_VALUE).getBytes(), "text/plain");
    answer(new Outcome.Found(Optional.of(Record.of(VERSION, largest))));

    assertEquals("1: failed", answers.getLast());
    assertEquals(Long.toString(Long.MAX_VALUE - 1), written());
  }

  private String written() {
    return requests.getLast().operation() instanceof Operation.Put(_, var value, _)
        ? new String(value.bytes())
        : "nothing";
  }
}
