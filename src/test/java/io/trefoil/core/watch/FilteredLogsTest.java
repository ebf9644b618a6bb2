package io.trefoil.core.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.memory.TestPools;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.model.table.WatchedKeys;
import io.trefoil.core.watch.protocol.WatchMessage.Changes;
import io.trefoil.core.watch.protocol.WatchMessage.Follow;
import io.trefoil.core.watch.protocol.WatchPosition;
import io.trefoil.core.watch.protocol.WatchPosition.Mark;
import io.trefoil.core.watch.protocol.WatchSettings;
import io.trefoil.core.watch.protocol.WatchTurn;
import io.trefoil.core.watch.server.ChangeServer;
import io.trefoil.core.watch.server.FakeReplicas;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Voters send only the changes that a follower wants. Here the voters are real, and the tests
/// decide when their answers arrive. At the start, watcher 1 watches the prefix "a".
class FilteredLogsTest extends WatchFixture {

  /// The logs have room for about so many changes.
  private static final int LOG_CHANGES = 2_000;

  private final List<ChangeServer> servers = new ArrayList<>();
  private final FakeReplicas replicas = new FakeReplicas();
  private final List<Changes> sent = new ArrayList<>();
  private List<Follow> firstQuestions;
  private int writes;

  @BeforeEach
  void start() {
    var settings = new WatchSettings(1, TestPools.ofHeap(8L * LOG_CHANGES * 256 * 4), Rule.ALL);
    for (int node = 1; node <= 3; node++) {
      servers.add(new ChangeServer(settings, replicas, () -> 1));
    }
    watch(1, prefix("a"));
    firstQuestions = List.of(question(1), question(2), question(3));
    poll(1, 2, 3);
    events.clear();
  }

  @Test
  void aVoterSendsOnlyWantedChanges() {
    watch(2, new WatchedKeys.One(new Key("b")));
    poll(1, 2, 3);
    List.of("a", "b", "b1", "c", "a2").forEach(key -> write(key, 1));

    assertEquals(List.of("a", "b", "a2"), keysOf(answerOf(1)));
    assertEquals(Optional.empty(), question(1).wanted().all(), "the voter keeps the filter");
  }

  @Test
  void otherKeysDoNotEndALongPollUntilMuchOfTheLogHasPassed() {
    servers.getFirst().asked(peer(new NodeId(9)), question(1), turn());
    sent.clear();

    writeOthers(LOG_CHANGES / 10, 1);
    servers.getFirst().answerDue(turn());
    assertEquals(List.of(), sent);

    writeOthers(LOG_CHANGES / 10, 1);
    servers.getFirst().answerDue(turn());
    assertEquals(LOG_CHANGES / 5, sent.getFirst().excerpt().to());
  }

  @Test
  void marksAdvanceWhileOnlyOtherKeysChange() {
    writeOthers(7, 1, 2, 3);
    poll(1, 2, 3);
    passSeconds(5);

    assertEquals(new Mark(1, 7, true), mark(caughtUp, 1));
  }

  /// Node 1 has skipped the change in an earlier answer, and the others have not sent it yet.
  @Test
  void aNewWatcherIsNotToldWhatHappenedBeforeIt() {
    write("b", 1, 2, 3);
    poll(1);
    watch(2, prefix("b"));
    poll(1, 2, 3);
    passSeconds(2);

    assertFalse(lastBeginning().isResumed());
    assertEquals(List.of(), toldKeys());
    assertEquals(List.of(), rewritten);
  }

  @Test
  void aWatcherOfKeysThatAreFollowedBeginsAtOnce() {
    watch(2, prefix("a"));

    assertFalse(lastBeginning().isResumed());
  }

  @Test
  void aWatcherResumesAtANodeWhoseWatchersWantOtherKeys() {
    write("b1", 1, 2, 3);
    write("b2", 1, 2, 3);
    poll(1, 2, 3);

    resume(2, prefix("b"), 1);
    poll(1, 2);

    assertTrue(lastBeginning().isResumed());
    assertEquals(List.of("b2"), toldKeys());
  }

  /// Node 1 answers each question before the next input, as a node's own log does.
  @Test
  void watchersThatArriveTogetherShareTheirQuestions() {
    List<String> keys = IntStream.range(10, 60).mapToObj(number -> "b" + number).toList();
    keys.forEach(key -> write(key, 1, 2, 3));
    poll(1, 2, 3);

    int catchUps = 0;
    for (int i = 0; i < keys.size(); i++) {
      var command = resuming(2 + i, prefix(keys.get(i)), 0);
      handleBeforeAlarms(new Input.Told<>(new Notice.Commanded(command)));
      if (question(1).wanted().version() > question(1).wanted().known()) {
        catchUps++;
        poll(1);
      }
    }
    assertEquals(1, catchUps, "only the first watcher has a question of its own");
    passSeconds(0);
    poll(1, 2, 2);

    assertEquals(keys, toldKeys().stream().sorted().toList());
  }

  @Test
  void aWatcherResyncsIfTheLogsNoLongerHaveWhatTheNodeSkipped() {
    write("b", 1, 2, 3);
    for (int round = 0; round < 3; round++) {
      writeOthers(LOG_CHANGES / 2, 1, 2, 3);
      poll(1, 2, 3);
    }

    resume(2, prefix("b"), 0);
    poll(1, 2, 3);

    assertFalse(lastBeginning().isResumed());
  }

  /// Node 3 accepts the change after the watcher began, but its answer was made without that key.
  @Test
  void anAnswerToAnOlderFilterHidesNoChangeAndMovesNoMark() {
    Follow older = question(3);
    watch(2, prefix("b"));
    poll(1, 2);
    write("b", 1, 3);
    deliver(3, answerTo(3, older));
    poll(1);
    passSeconds(5);
    assertEquals(0, mark(caughtUp, 3).after());

    poll(3);

    assertEquals(List.of("b"), toldKeys());
  }

  /// Node 3 is still asked for "b" when the watcher of "c" begins.
  @Test
  void aVoterThatIsSlowCatchesUpWithEachNewInterest() {
    watch(2, prefix("b"));
    watch(3, prefix("c"));
    poll(1, 2, 1, 2);
    write("c", 1, 3);
    poll(3, 1);
    passSeconds(5);
    assertEquals(0, mark(caughtUp, 3).after());

    poll(3);

    assertEquals(List.of("c"), toldKeys());
  }

  /// Node 3 sends the history of "b" in two answers, and only then is it asked for "c". A change of
  /// "a" is told in between.
  @Test
  void anInterestThatWaitsForItsCatchUpHoldsTheMarks() {
    watch(2, prefix("b"));
    watch(3, prefix("c"));
    poll(1, 2, 1, 2);
    write("c", 3);
    write("a", 1, 3);
    poll(1, 3);

    assertEquals(0, mark(lastChanged().position(), 3).after());
  }

  /// Node 3 has dropped the watcher's mark from its log, but has yet to say so.
  @Test
  void aResumedWatcherDoesNotRelyOnALogBeforeThatHasAnsweredForItsKeys() {
    for (int round = 0; round < 3; round++) {
      writeOthers(LOG_CHANGES / 2, 3);
      poll(3);
    }

    resume(2, prefix("b"), 0);
    poll(1, 2, 3);
    write("b", 1, 2);
    poll(1, 2);

    assertTrue(lastBeginning().isResumed());
    assertFalse(mark(lastChanged().position(), 3).isWhole());
  }

  /// The questions overtake each other. Node 3 has answered the older one after it accepted "b".
  @Test
  void aLateAnswerToAnOlderFilterIsDropped() {
    Follow older = question(3);
    Follow withOldFilter = firstQuestions.get(2);
    watch(2, prefix("b"));
    poll(1, 2, 3);
    write("b", 1, 3);

    answerTo(3, withOldFilter);
    deliver(3, answerTo(3, older));
    poll(1, 3);

    assertEquals(List.of("b"), toldKeys());
  }

  /// The first question arrives once more, with the filter of that time.
  @Test
  void aVoterWhoseFilterLacksEntriesSendsAllChanges() {
    watch(2, prefix("b"));
    poll(1, 2, 3);
    answerTo(1, firstQuestions.getFirst());
    write("b", 1, 2);

    poll(1, 2);

    assertEquals(List.of("b"), toldKeys());
    assertTrue(question(1).wanted().all().isPresent());
  }

  /// Node 1 has reported two changes of the key. The first must not take the place of the second.
  @Test
  void reportsAreNotReadAgainForAnOverlappingInterest() {
    write("a1", 1, 2);
    IntStream.range(0, 999).forEach(_ -> write("a1", 1));
    write("a1", 1, 3);
    poll(1, 1);
    watch(2, new WatchedKeys.One(new Key("a1")));
    poll(1);

    poll(3);

    assertEquals(change("a1", writes).version(), lastChange().version());
  }

  @Test
  void aLongHistoryIsReadInSeveralAnswers() {
    IntStream.range(0, 1_500).forEach(number -> write("b" + number, 1, 2, 3));
    poll(1, 2, 3);
    write("a", 1, 2);

    resume(2, prefix("b"), 0);
    poll(1, 2);
    assertEquals(List.of(), events);
    poll(1, 2);

    assertEquals(1_501, toldKeys().size());
  }

  /// Only node 1 has the old change, so it stays undecided.
  @Test
  void theHistoryOfANewInterestDoesNotMoveTheMarksOfOthersBack() {
    write("b", 1);
    writeOthers(5, 1, 2, 3);
    poll(1, 2, 3);
    watch(2, prefix("b"));
    poll(1, 2, 3);
    write("a", 1, 2);
    poll(1, 2);

    assertEquals(7, mark(lastChanged().position(), 1).after());
  }

  /// Node 3 alone has a change after the watcher's mark, which this node has skipped.
  @Test
  void aResumedWatcherKeepsItsMarkInALogUntilThatIsReadForItsKeys() {
    write("b", 3);
    poll(3);

    resume(2, prefix("b"), 0);
    poll(1, 2);
    assertEquals(new Mark(1, 0, true), mark(caughtUp, 3));
    poll(3);
    passSeconds(2);

    assertEquals(List.of(new Key("b")), rewritten);
  }

  /// The cluster is stable, so other watchers come to rely on all logs at once.
  @Test
  void aWatcherIsNotRenewedBeforeAllLogsAreReadForItsKeys() {
    replicas.isSettled = true;
    write("b", 3);
    for (int second = 0; second < 5; second++) {
      passSeconds(1);
      poll(1, 2, 3);
    }
    String position = "1." + new NodeId(1) + "-1-0." + new NodeId(2) + "-1-0";

    watch(new Command.Watch(2, prefix("b"), Optional.of(position), false, 5_000));
    poll(1, 2);
    passSeconds(1);
    assertTrue(lastBeginning().isResumed());
    assertFalse(mark(caughtUp, 3).isWhole());

    poll(3);
    passSeconds(1);
    assertTrue(mark(caughtUp, 3).isWhole());
  }

  /// This node took the change for an old one when it read it for another watcher.
  @Test
  void aChangeThatWasIgnoredIsSettledWhenAResumedWatcherComesToRelyOnItsLog() {
    write("b1", 3);
    poll(3);
    watch(2, prefix("b1"));
    poll(1, 2, 3);
    passSeconds(2);

    resume(3, prefix("b"), 0);
    poll(1, 2, 3);
    passSeconds(1);

    assertEquals(List.of(new Key("b1")), rewritten);
  }

  /// Node 3 has dropped changes while its answers for the older filter went on.
  @Test
  void aLogThatHasDroppedWhatANewWatcherNeedsHasAGap() {
    Follow older = question(3);
    watch(2, prefix("b"));
    poll(1, 2);
    write("b", 3);
    writeOthers(LOG_CHANGES / 2, 3);
    deliver(3, answerTo(3, older));
    writeOthers(LOG_CHANGES * 3 / 4, 3);
    Follow newer = question(3);

    deliver(3, answerTo(3, new Follow(1, LOG_CHANGES / 2, 0, 0, newer.wanted())));
    passSeconds(5);

    assertFalse(mark(caughtUp, 3).isWhole());
  }

  /// The change of "b" would never get its second report.
  @Test
  void keysThatNobodyWatchesAnyMoreAreNeitherSentNorRewritten() {
    watch(2, prefix("b"));
    poll(1, 2, 3);
    handle(new Input.Told<>(new Notice.Commanded(new Command.Unwatch(2))));
    write("b", 1);
    for (int second = 0; second < 70; second += 5) {
      poll(1, 2, 3);
      passSeconds(5);
    }
    rewritten.clear();
    for (int second = 0; second < 40; second += 5) {
      poll(1, 2, 3);
      passSeconds(5);
    }
    write("b", 1);

    assertEquals(List.of(), keysOf(answerOf(1)));
    assertEquals(List.of(), rewritten);
  }

  private static WatchedKeys prefix(String text) {
    return new WatchedKeys.WithPrefix(text);
  }

  /// A watcher arrives whose marks in all three logs are at one number.
  private void resume(long number, WatchedKeys keys, int after) {
    watch(resuming(number, keys, after));
  }

  private static Command.Watch resuming(long number, WatchedKeys keys, int after) {
    var position = new StringBuilder("1");
    for (int node = 1; node <= 3; node++) {
      position.append("." + new NodeId(node) + "-1-" + after);
    }
    return new Command.Watch(number, keys, Optional.of(position.toString()), false, 5_000);
  }

  private void write(String key, int... nodes) {
    HeldKey change = change(key, ++writes);
    for (int node : nodes) {
      servers.get(node - 1).recorder().record(change);
      servers.get(node - 1).changed(change, false, turn());
    }
  }

  private void writeOthers(int count, int... nodes) {
    IntStream.range(0, count).forEach(_ -> write("z", nodes));
  }

  /// These nodes answer the last question that they were sent.
  private void poll(int... nodes) {
    for (int node : nodes) {
      deliver(node, answerOf(node));
    }
  }

  private Follow question(int node) {
    return questions.get(new NodeId(node));
  }

  private Changes answerOf(int node) {
    return answerTo(node, question(node));
  }

  /// The answer that a node gives within a second.
  private Changes answerTo(int node, Follow question) {
    sent.clear();
    servers.get(node - 1).asked(peer(new NodeId(9)), question, turn());
    servers.get(node - 1).answerDue(turn(nanos + 1_000_000_000));
    return sent.getFirst();
  }

  private WatchTurn turn() {
    return turn(nanos);
  }

  private WatchTurn turn(long at) {
    return new WatchTurn(
        new Now(at, 0),
        effect -> {
          if (effect instanceof Effect.Send<?, ?, ?>(_, Changes answer)) {
            sent.add(answer);
          }
        });
  }

  private static List<String> keysOf(Changes answer) {
    return answer.excerpt().changes().stream().map(change -> change.key().text()).toList();
  }

  private static Mark mark(String position, int node) {
    return WatchPosition.parse(position).orElseThrow().marks().get(new NodeId(node));
  }
}
