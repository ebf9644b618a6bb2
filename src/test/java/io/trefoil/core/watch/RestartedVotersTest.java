package io.trefoil.core.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.RuleTest;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.memory.TestPools;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.table.EarlierRun;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.operation.WatchEvent;
import io.trefoil.core.watch.protocol.WatchMessage.Changes;
import io.trefoil.core.watch.protocol.WatchPosition;
import io.trefoil.core.watch.protocol.WatchPosition.Mark;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// How a node with watchers goes on when voters restart, with or without their logs.
class RestartedVotersTest extends WatchFixture {

  private static final String AT_ONE =
      "1.0000000000000001-1-1.0000000000000002-1-1.0000000000000003-1-1";

  /// Nodes 1 and 2 had accepted the change, and were killed before they reported it.
  @Test
  void aWatcherGoesOnWhenAllVotersHaveContinuedTheirLogs() {
    begin();

    answerAfterRestart(1, new EarlierRun(1, 1), 1, List.of(change("a", 1)));
    answerAfterRestart(2, new EarlierRun(1, 1), 1, List.of(change("a", 1)));
    answerAfterRestart(3, new EarlierRun(1, 0), 1, List.of());
    passSeconds(1);

    assertEquals(1, events.size());
    assertEquals(List.of("a"), toldKeys());
  }

  @Test
  void aPositionFromBeforeTheRestartsShowsWhatWasSeen() {
    watch(1, Optional.of(AT_ONE));

    for (int node = 1; node <= 3; node++) {
      answerAfterRestart(node, new EarlierRun(1, 1), 1, List.of(change("a", 1), change("b", 2)));
    }

    assertTrue(lastBeginning().isResumed());
    assertEquals(List.of("b"), toldKeys());
  }

  /// The disks are earlier copies. Change 1 is now another one than the watcher has seen.
  @Test
  void aWatcherThatKnowsMoreThanTheDisksResyncs() {
    positionAfterA();
    answer(3, 1, 1, List.of(change("a", 1)));
    watch(2, Optional.of(AT_ONE));
    events.clear();

    for (int node = 1; node <= 3; node++) {
      answerAfterRestart(node, new EarlierRun(1, 0), 1, List.of(change("b", 2)));
    }
    passSeconds(2);

    assertEquals(
        List.of(1L, 2L),
        events.stream()
            .filter(each -> each.event() instanceof WatchEvent.Began began && !began.isResumed())
            .flatMap(each -> each.watches().stream())
            .sorted()
            .toList());
  }

  @Test
  void aDelayedAnswerOfAnEarlierRunBreaksNoLog() {
    begin();

    for (int node = 1; node <= 3; node++) {
      answerAfterRestart(node, new EarlierRun(1, 0), 1, List.of());
      answer(node, 1, 1, List.of());
    }
    passSeconds(1);

    assertEquals(List.of(), events);
  }

  /// The watcher comes from node 1, which is down. When it is back, its log has a change that no
  /// other voter has, behind one that the watcher has passed.
  @Test
  void aWatcherKeepsItsMarkInTheLogOfAVoterThatIsDown() {
    watch(1, Optional.of(AT_ONE));
    answer(2, 1, 2, List.of());
    answer(3, 1, 2, List.of());
    passSeconds(1);
    assertEquals(new Mark(1, 1, true), mark(1));

    answerAfterRestart(1, new EarlierRun(1, 2), 1, List.of(change("old", 1), change("a", 2)));
    answer(2, 1, 2, List.of(change("b", 3)));
    answer(3, 1, 2, List.of(change("b", 3)));
    caughtUp = lastChanged().position();
    assertEquals(new Mark(2, 1, true), mark(1), "the undecided old change does not set it back");
    passSeconds(2);
    passSeconds(5);

    assertEquals(Set.of(new Key("a")), Set.copyOf(rewritten));
    assertEquals(new Mark(2, 1, true), mark(1));
  }

  /// The watcher's previous node has heard node 1 after its restart, and had not decided change 1.
  @Test
  void aWatcherWaitsForARestartedVoterThatItsPreviousNodeHasHeard() {
    positionAfterA();
    events.clear();

    watch(2, Optional.of("1.0000000000000001-2-0.0000000000000002-1-0.0000000000000003-1-0"));
    answer(2, 1, 2, List.of());
    answer(3, 1, 1, List.of());
    answerAfterRestart(1, new EarlierRun(1, 1), 2, List.of());

    assertEquals(List.of("a"), toldKeys());
    assertEquals(new Mark(2, 1, true), mark(1));
  }

  /// Rewriting the old change would set all marks back, perhaps to before the start of a stored
  /// log.
  @Test
  void anOldChangeIsNotWrittenAgainForAMarkFromANewerRun() {
    watch(1, Optional.empty());
    answer(1, 1, 1, List.of(change("old", 2)));
    answer(2, 1, 1, List.of(change("old", 1)));
    answer(3, 1, 1, List.of());
    passSeconds(1);

    watch(2, Optional.of("1.0000000000000001-2-1.0000000000000002-1-1.0000000000000003-1-0"));
    for (int round = 0; round < 2; round++) {
      answer(2, 1, 2, List.of());
      answer(3, 1, 1, List.of());
    }
    answerAfterRestart(1, new EarlierRun(1, 1), 2, List.of());
    passSeconds(1);

    assertTrue(lastBeginning().isResumed());
    assertEquals(List.of(), rewritten);
  }

  @Test
  void aMarkIsGivenUpWhenItsVoterReturnsWithoutItsLog() {
    watch(1, Optional.of(AT_ONE));
    answer(2, 1, 2, List.of());
    answer(3, 1, 2, List.of());
    passSeconds(1);

    answer(1, 2, 1, List.of(change("a", 1)));
    passSeconds(5);

    assertFalse(mark(1).isWhole());
  }

  /// Node 1 had the record of "a" before the watcher listed its keys. Node 2 lost its log, and
  /// copied the record. Only node 3 will log it, but it loses its log, too.
  @RuleTest(Rule.RENEW_WHEN_SETTLED)
  void aNewLogDoesNotCountWhileAnOldRecordIsNotOnAllVoters(Set<Rule> rules) {
    machine = machine(rules);
    begin();
    answer(2, 2, 1, List.of());
    checkAndAnswer(3_600_000);

    answer(3, 2, 1, List.of());

    assertEquals(1, events.size(), "the watcher resyncs");
  }

  @Test
  void lostLogsDoNotAddUpIfTheClusterIsStableInBetween() {
    begin();

    for (int restart = 0; restart < 6; restart++) {
      answer(restart % 3 + 1, restart + 2, 1, List.of());
      checkAndAnswer(100);
    }

    assertEquals(List.of(), events);
  }

  @Test
  void aWatcherThatLacksALogGetsItWhenItResumes() {
    begin();
    checkAndAnswer(100);

    watch(2, Optional.of("1.0000000000000001-1-0.0000000000000002-1-0"));
    answerNothingNew();

    assertTrue(lastBeginning().isResumed());
    assertTrue(mark(3).isWhole());
  }

  @Test
  void aNewLogDoesNotCountWhileAnOldChangeIsUndecided() {
    begin();
    answer(2, 2, 1, List.of());
    answer(3, 1, 1, List.of(change("a", 1)));

    checkAndAnswer(100);
    assertFalse(mark(2).isWhole());

    answer(1, 1, 1, List.of(change("a", 1)));
    passSeconds(1);
    assertTrue(mark(2).isWhole());
  }

  @Test
  void whatOnlyALostLogHasReportedIsNotWrittenAgain() {
    begin();
    answer(2, 1, 1, List.of(change("a", 1)));

    answer(2, 2, 1, List.of());
    passSeconds(2);

    assertEquals(List.of(), rewritten);
  }

  /// The log of node 2 is short, and is read first. Its change waits for the end of the other log.
  @Test
  void aLongHistoryDoesNotPushNewerChangesOutOfMemory() {
    memory = TestPools.ofHeap(8L * 100_000);
    machine = machine(Rule.ALL);
    watch(1, Optional.of("1.0000000000000002-1-0.0000000000000003-1-500"));
    answer(2, 1, 1, List.of(change("a", 501)));

    long barrier = questions.get(new NodeId(3)).barrier();
    answer(3, changes(1, 1, many(500), 501, List.of(), 1, barrier));
    answer(3, 1, 501, List.of(change("a", 501)));
    passSeconds(2);

    assertTrue(lastBeginning().isResumed());
    assertEquals(List.of("a"), toldKeys());
  }

  @Test
  void watchersResyncWhenTheUndecidedChangesExceedTheMemory() {
    memory = TestPools.ofHeap(8L * 100_000);
    machine = machine(Rule.ALL);
    begin();

    answer(1, 1, 1, many(500));
    IntStream.rangeClosed(1, 3).forEach(node -> answer(node, 1, 501, List.of()));

    assertFalse(lastBeginning().isResumed());
  }

  private static List<HeldKey> many(int count) {
    return IntStream.rangeClosed(1, count).mapToObj(i -> change("k" + i, i)).toList();
  }

  /// For five seconds, all voters say that what they accepted before some age is on all voters.
  private void checkAndAnswer(long settledMillis) {
    for (int second = 0; second < 5; second++) {
      passSeconds(1);
      for (int node = 1; node <= 3; node++) {
        var asked = questions.get(new NodeId(node));
        answer(
            node,
            new Changes(
                asked.run(),
                asked.after() + 1,
                excerpt(asked.after() + 1, List.of()),
                0,
                0,
                asked.after(),
                List.of(),
                1,
                asked.barrier(),
                List.of(),
                OptionalLong.of(settledMillis)));
      }
    }
  }

  private Mark mark(int node) {
    return WatchPosition.parse(caughtUp).orElseThrow().marks().get(new NodeId(node));
  }
}
