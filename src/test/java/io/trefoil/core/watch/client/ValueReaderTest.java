package io.trefoil.core.watch.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Now;
import io.trefoil.core.memory.MemoryUse;
import io.trefoil.core.memory.TestPools;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.model.table.KeyChange;
import io.trefoil.core.model.table.WatchedKeys;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.WatchEvent;
import io.trefoil.core.watch.protocol.WatchTurn;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/// Watcher 1 wants values. The test answers the reads.
class ValueReaderTest {

  private static final Key KEY = new Key("k");
  private static final List<Long> READER = List.of(1L);

  private final ArrayDeque<Consumer<Outcome>> reads = new ArrayDeque<>();
  private final List<Event> events = new ArrayList<>();
  private final List<Long> ended = new ArrayList<>();
  private final ValueReader reader =
      new ValueReader((_, client) -> reads.add(client), TestPools.large());
  private final WatchTurn turn =
      new WatchTurn(
          new Now(0, 0), effect -> events.add(((Effect.Announce<?, ?, ?>) effect).event()));

  ValueReaderTest() {
    reader.add(1, new WatchedKeys.WithPrefix(""));
  }

  @Test
  void aPutWhoseValueIsGoneIsLeftOut() {
    take(READER, put(1));
    answerAll(new Outcome.Found(Optional.empty()));

    assertEquals(List.of(new Event.OfWatch(READER, new WatchEvent.CaughtUp("p"))), events);
  }

  @Test
  void nothingOlderIsToldAfterAValueThatWasReadLate() {
    List.of(put(1), delete(2), put(3), delete(4)).forEach(change -> take(READER, change));
    answerAll(found(3));

    assertEquals(
        new Event.OfWatch(
            READER, new WatchEvent.Changed(List.of(put(3)), Map.of(KEY, record(3)), "p")),
        events.getFirst());
    assertEquals(List.of(put(3), delete(4)), told());
  }

  /// A later version there may never be chosen.
  @Test
  void theNearestVoterIsBelievedOnlyWithTheVersionOfTheChange() {
    take(READER, put(1));
    answer(found(1));
    take(READER, put(2));
    answer(found(3));
    answer(found(2));

    assertEquals(List.of(put(1), put(2)), told());
  }

  @Test
  void aWatcherEndsWithTheReasonWhyAValueCannotBeRead() {
    take(READER, put(1));
    take(READER, delete(2));
    answerAll(new Outcome.NotDone(new Outcome.Reason.TimedOut()));

    assertEquals(
        List.of(new Event.OfWatch(READER, new WatchEvent.Failed(new Outcome.Reason.TimedOut()))),
        events);
    assertEquals(READER, ended);
  }

  @Test
  void aSlowValueHoldsUpNoOtherWatcher() {
    reader.add(2, new WatchedKeys.One(KEY));
    take(List.of(1L, 3L), put(1));
    reads.clear();
    take(List.of(2L), put(1));
    answer(found(1));

    assertEquals(
        List.of(List.of(3L), List.of(2L)),
        events.stream().map(each -> ((Event.OfWatch) each).watches()).toList());
  }

  @Test
  void fewValuesAreReadAtOnce() {
    for (long number = 2; number < 1_002; number++) {
      reader.add(number, new WatchedKeys.WithPrefix("p" + number));
      take(List.of(number), put(1));
    }

    assertTrue(reads.size() <= 48);
    answerAll(found(1));
    assertEquals(1_000, told().size());
  }

  @Test
  void aWatcherEndsWhenValuesChangeFasterThanTheyAreRead() {
    int taken = -1;
    for (; ended.isEmpty(); taken++) {
      take(READER, put(1));
      assertTrue(taken * 500L < TestPools.large().ceiling(MemoryUse.WATCH_QUEUES));
    }
    assertEquals(READER, ended);

    answerAll(found(1));
    assertEquals(taken, told().size());
    assertEquals(
        new Event.OfWatch(READER, new WatchEvent.Failed(new Outcome.Reason.Overloaded())),
        events.getLast());
  }

  private void take(List<Long> watchers, KeyChange change) {
    reader.take(new Event.OfWatch(watchers, new WatchEvent.Changed(List.of(change), "p")), turn);
    reader.proceed(ended::add, turn);
  }

  private void answer(Outcome outcome) {
    reads.remove().accept(outcome);
    reader.proceed(ended::add, turn);
  }

  private void answerAll(Outcome outcome) {
    while (!reads.isEmpty()) {
      answer(outcome);
    }
  }

  private List<KeyChange> told() {
    return events.stream()
        .map(each -> ((Event.OfWatch) each).event())
        .filter(WatchEvent.Changed.class::isInstance)
        .flatMap(each -> ((WatchEvent.Changed) each).changes().stream())
        .toList();
  }

  private static Outcome found(int version) {
    return new Outcome.Found(Optional.of(record(version)));
  }

  private static Record record(int version) {
    return Record.of(new Version(Ballot.lowestOf(version)), Value.of(new byte[version]));
  }

  private static KeyChange put(int version) {
    return new KeyChange(KEY, KeyChange.Kind.PUT, record(version).version(), 0);
  }

  private static KeyChange delete(int version) {
    return new KeyChange(KEY, KeyChange.Kind.DELETE, record(version).version(), 0);
  }
}
