package io.trefoil.simulation.history;

import static io.trefoil.simulation.history.HistoryScript.KEY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class LinearizabilityTest {

  private final HistoryScript on = new HistoryScript();

  @Test
  void operationsOneAfterAnotherAreLinearizable() {
    on.found(on.read(), "").done(on.put("a")).found(on.read(), "a");
    on.refused(on.create("b"), "a").done(on.update("c")).done(on.delete());
    on.found(on.read(), "").refused(on.update("d"), "").done(on.create("e"));
    assertAccepted();
  }

  @Test
  void concurrentWritesMayTakeEffectInEitherOrder() {
    int a = on.put("a");
    int b = on.put("b");
    on.version("a");
    on.done(b).done(a).found(on.read(), "b");
    assertAccepted();
  }

  @Test
  void concurrentReadsMaySeeOldThenNew() {
    on.done(on.put("old"));
    int write = on.put("new");
    on.found(on.read(), "old").found(on.read(), "new").done(write);
    assertAccepted();
  }

  @Test
  void newThenOldIsRejected() {
    on.done(on.put("old"));
    int write = on.put("new");
    on.found(on.read(), "new").found(on.read(), "old").done(write);
    assertRejected("no order explains");
  }

  @Test
  void aWatcherMayBeToldAValueBeforeItsWriterIs() {
    on.done(on.put("old"));
    int write = on.put("new");
    on.found(on.read(), "old").told("new").found(on.read(), "new").done(write);
    assertAccepted();
  }

  @Test
  void afterAWatcherWasToldAValueNoOlderOneIsRead() {
    on.done(on.put("old"));
    int write = on.put("new");
    on.told("new").found(on.read(), "old").done(write);
    assertRejected("no order explains");
  }

  @Test
  void aVersionThatFallsIsRejectedAlsoAfterADeletion() {
    on.version("b");
    on.done(on.put("a")).done(on.delete()).done(on.put("b"));
    assertRejected("no order explains");
  }

  @Test
  void staleReadIsRejected() {
    on.done(on.put("a")).done(on.put("b")).found(on.read(), "a");
    assertRejected("no order explains");
  }

  @Test
  void lostWriteIsRejected() {
    on.done(on.put("a")).found(on.read(), "");
    assertRejected("no order explains");
  }

  @Test
  void resurrectedDeleteIsRejected() {
    on.done(on.put("a")).done(on.delete()).found(on.read(), "").found(on.read(), "a");
    assertRejected("no order explains");
  }

  @Test
  void unknownDeleteMayExplainAnAbsence() {
    on.done(on.put("a")).unknown(on.delete()).found(on.read(), "a").found(on.read(), "");
    assertAccepted();
  }

  @Test
  void unknownDeleteTakesEffectOnceAtMost() {
    on.done(on.put("a")).unknown(on.delete()).found(on.read(), "").done(on.create("b"));
    on.found(on.read(), "");
    assertRejected("no order explains");
  }

  @Test
  void unknownWriteMayTakeEffectMuchLater() {
    int late = on.put("late");
    on.done(on.put("a")).found(on.read(), "a").unknown(late);
    on.found(on.read(), "a").found(on.read(), "late");
    assertAccepted();
  }

  @Test
  void unansweredWriteMayNeverTakeEffect() {
    on.put("never");
    on.done(on.put("a")).found(on.read(), "a").found(on.read(), "a");
    assertAccepted();
  }

  @Test
  void valuesAlternatingAfterAFailedWriteAreRejected() {
    on.done(on.put("a")).unknown(on.put("b"));
    on.found(on.read(), "b").found(on.read(), "a").found(on.read(), "b");
    assertRejected("no order explains");
  }

  @Test
  void unseenUnknownWriteMayExplainWhyAnUpdateFoundSomething() {
    on.unknown(on.create("unseen")).done(on.update("a"));
    assertAccepted();
  }

  @Test
  void updateOfNothingIsRejected() {
    on.done(on.update("a"));
    assertRejected("no order explains");
  }

  @Test
  void writeThatWasNotDoneMustNotBeSeen() {
    on.done(on.put("a")).notDone(on.put("b")).found(on.read(), "b");
    assertRejected("no order explains");
  }

  @Test
  void twoCreatesCannotBothSucceed() {
    int a = on.create("a");
    int b = on.create("b");
    on.done(a).done(b);
    assertRejected("no order explains");
  }

  @Test
  void lostUpdateIsRejected() {
    on.done(on.put("a"));
    int one = on.swap("a", "b");
    int two = on.swap("a", "c");
    on.done(one).done(two);
    assertRejected("no order explains");
  }

  @Test
  void compareAndSetAppliedTwiceIsRejected() {
    on.done(on.put("a"));
    int swap = on.swap("a", "b");
    on.found(on.read(), "b").done(on.put("c")).done(swap).found(on.read(), "b");
    assertRejected("no order explains");
  }

  @Test
  void versionOfAnUnknownWriteIsLearntFromARead() {
    on.unknown(on.put("a")).found(on.read(), "a").done(on.swap("a", "b"));
    on.refused(on.swap("a", "c"), "b");
    assertAccepted();
  }

  @Test
  void refusalThatTheConditionDoesNotExplainIsRejected() {
    on.done(on.put("a")).refused(on.swap("a", "b"), "a");
    assertRejected("no order explains");
  }

  @Test
  void refusalShowingAStaleRecordIsRejected() {
    on.done(on.put("a")).done(on.put("b")).refused(on.create("c"), "a");
    assertRejected("no order explains");
  }

  @Test
  void compareAndSetOnAnUnknownVersionNeverHolds() {
    on.done(on.put("a")).done(on.swap("invented", "b"));
    assertRejected("no order explains");
  }

  /// A run of the simulator (mayhem, seed 3002232) was called broken for this history.
  @Test
  void theVersionInARefusalCanBeThatOfAnUnseenWrite() {
    on.done(on.put("a")).unknown(on.put("unseen"));
    on.refused(on.swap("a", "b"), "unseen").done(on.swap("unseen", "c"));
    assertAccepted();
  }

  @Test
  void conditionalDeleteChecksItsVersion() {
    on.done(on.put("a")).done(on.put("b")).done(on.delete("a"));
    assertRejected("no order explains");
  }

  @Test
  void valueThatWasNeverWrittenIsRejected() {
    on.done(on.put("a")).found(on.read(), "z");
    assertRejected("a value was shown that nobody wrote");
  }

  @Test
  void writeShownUnderTwoVersionsIsRejected() {
    on.done(on.put("a"));
    var other = on.record("b").orElseThrow().version();
    var shown = Record.of(other, HistoryScript.value("a"));
    on.end(on.read(), new Outcome.Found(Optional.of(shown)));
    assertRejected("one write has two versions");
  }

  @Test
  void aReadOfOneVoterMayBeStale() {
    on.done(on.put("a")).done(on.put("b"));
    int read = on.history().invoke(0, 0, new Operation.Get(HistoryScript.KEY, Consistency.ONE), 0);
    on.found(read, "a");
    assertAccepted();
  }

  @Test
  void aReadOfOneVoterMustNotShowAWriteThatWasNotDone() {
    on.done(on.put("a"));
    int put = on.put("b");
    int read = on.history().invoke(0, 0, new Operation.Get(HistoryScript.KEY, Consistency.ONE), 0);
    on.found(read, "b");
    on.end(put, new Outcome.NotDone(new Outcome.Reason.Overloaded()));
    assertRejected("no order explains");
  }

  @Test
  void aReadOfOneVoterMustNotMissAKey() {
    on.done(on.put("a"));
    int read = on.history().invoke(0, 0, new Operation.Get(HistoryScript.KEY, Consistency.ONE), 0);
    on.history().complete(read, new Outcome.Found(Optional.empty()), 0);
    assertRejected("no order explains");
  }

  @Test
  void aHigherVersionMustHaveAHigherFencingToken() {
    on.done(on.put("a"));
    on.history().complete(on.put("b"), new Outcome.Done(new Version(Ballot.lowestOf(2)), 2), 0);
    assertRejected("the fencing token does not rise");
  }

  @Test
  void aValueMayExpireEarlyOrLateByTheErrorOfTheClocks() {
    assertEquals(Optional.empty(), afterExpiring(found(51, ""), found(150, "")));
    assertEquals(Optional.empty(), afterExpiring(found(51, "a"), found(149, "a")));
    assertTrue(afterExpiring(found(48, "")).isPresent());
    assertTrue(afterExpiring(found(152, "a")).isPresent());
  }

  @Test
  void aValueThatHasExpiredForOneClientDoesNotReturnForAnother() {
    assertTrue(afterExpiring(found(98, ""), found(99, "a")).isPresent());
    assertTrue(afterExpiring(updateRefused(98), found(99, "a")).isPresent());
  }

  /// The answers to calls that are made after one millisecond, in which a value was written that
  /// lives for 100 ms. The clocks differ by 50 ms.
  @SafeVarargs
  private Optional<String> afterExpiring(Consumer<History>... calls) {
    var history = new History();
    var write = new Operation.Put(KEY, HistoryScript.value("a"), new Condition.Always());
    history.complete(
        history.invoke(0, 0, Request.of(write).expiringAfter(100), 0),
        new Outcome.Done(on.version("a"), 2),
        1_000_000);
    for (Consumer<History> call : calls) {
      call.accept(history);
    }
    return Linearizability.violation(Set.of(KEY), history.calls(), 50);
  }

  private Consumer<History> found(long millis, String word) {
    return history -> {
      var read = new Operation.Get(KEY, Consistency.LINEARIZABLE);
      int call = history.invoke(0, 0, read, millis * 1_000_000);
      var shown = on.record(word).map(each -> new Record(each.version(), each.value(), 100));
      history.complete(call, new Outcome.Found(shown), millis * 1_000_000);
    };
  }

  private static Consumer<History> updateRefused(long millis) {
    return history -> {
      var update = new Operation.Put(KEY, HistoryScript.value("b"), new Condition.Present());
      int call = history.invoke(0, 0, update, millis * 1_000_000);
      history.complete(call, new Outcome.Refused(Optional.empty()), millis * 1_000_000);
    };
  }

  @Test
  void writesOfOneValueAreRefusedAsAHistory() {
    on.done(on.put("a")).done(on.put("a"));
    assertThrows(IllegalArgumentException.class, on::violation);
  }

  @Test
  void callIsAnsweredOnce() {
    int write = on.put("a");
    on.done(write);
    assertThrows(IllegalStateException.class, () -> on.done(write));
  }

  private void assertAccepted() {
    assertEquals(Optional.empty(), on.violation());
  }

  private void assertRejected(String reason) {
    String violation = on.violation().orElse("accepted");
    assertTrue(violation.contains(reason), violation);
  }
}
