package io.trefoil.core.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.OnePartition;
import io.trefoil.core.RuleTest;
import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Version;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.model.table.KeyChange;
import io.trefoil.core.model.table.WatchedKeys;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.WatchEvent;
import io.trefoil.core.ring.ReplicaSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ResumptionTest extends WatchFixture {

  private static final WatchedKeys A = new WatchedKeys.One(new Key("a"));
  private static final String START =
      "1.0000000000000001-1-0.0000000000000002-1-0.0000000000000003-1-0";

  /// The log of node 1 had a gap at the first change. Node 2 had it before the watcher listed its
  /// keys, from nodes 1 and 3. So only the log of node 3 shows the watcher that change.
  private static final String AFTER_A_GAP =
      "1.0000000000000001-1-1x.0000000000000002-1-1.0000000000000003-1-0";

  @Test
  void aMarkWithAGapDoesNotProveThatAChangeWasSeen() {
    positionAfterA();
    answer(3, 1, 1, List.of(change("a", 1)));
    events.clear();

    watch(2, Optional.of(AFTER_A_GAP));
    answerNothingNew();

    assertTrue(lastBeginning().isResumed());
    assertEquals(List.of("a"), toldKeys());
  }

  @Test
  void aChangeThatWasPassedInAGapIsToldWhenAnotherLogReportsIt() {
    positionAfterA();
    watch(2, Optional.of(AFTER_A_GAP));
    answerNothingNew();
    assertTrue(lastBeginning().isResumed());
    events.clear();

    answer(3, 1, 1, List.of(change("a", 1)));
    passSeconds(2);

    assertEquals(List.of(new Key("a")), rewritten);
  }

  /// This node has skipped the second write in both logs. The watcher knows it, and has never heard
  /// node 3, so its position does not prove that it has seen the first write.
  @Test
  void aChangeFromBeforeASkippedPartOfTheLogsIsNotSent() {
    begin();
    answer(1, 1, 1, List.of(change("a", 1)));
    answer(3, 1, 1, List.of(change("a", 1)));
    IntStream.rangeClosed(1, 3).forEach(node -> answer(node, 1, 3, List.of()));

    resumeAndExpectTheSecondWrite("1.0000000000000001-1-2.0000000000000002-1-2");
  }

  /// This node began to read the log of node 1 after the second write. Node 2 has yet to accept
  /// that write, and node 3 is slow to report it.
  @Test
  void aChangeIsNotSentUntilAMajorityOfItsLogsHasPassedTheBarrier() {
    watch(1, Optional.empty());
    answer(1, 1, 3, List.of());
    answer(2, 1, 1, List.of(change("a", 1)));
    answer(3, 1, 1, List.of(change("a", 1)));

    resumeAndExpectTheSecondWrite(
        "1.0000000000000001-1-2.0000000000000002-1-1.0000000000000003-1-0");
  }

  /// Nodes 1 and 3 have the second write, and the watcher knows it. This node began to read the log
  /// of node 1 after that write, so it has no report of it. Node 3 sends its log in two parts.
  @RuleTest(Rule.TELL_WHAT_IS_LATEST)
  void aLaggingLogCompletesNoQuorumForAnOlderChange(Set<Rule> rules) {
    machine = machine(rules);
    watch(2, Optional.of("1.0000000000000001-1-2.0000000000000002-1-0.0000000000000003-1-0"));
    answer(1, 1, 3, List.of());
    answer(2, 1, 1, List.of(change("a", 1)));
    passSeconds(2);
    assertTrue(lastBeginning().isResumed());

    answer(3, changes(1, 1, List.of(change("a", 1)), 2, List.of(), 1, 0));
    answer(3, 1, 2, List.of(change("a", 2)));
    assertEquals(List.of(), toldKeys());
    answer(2, 1, 2, List.of(change("a", 2)));
    assertEquals(change("a", 2).version(), lastChange().version());
  }

  /// The change is told without a rewrite, as soon as the lagging log turns out to have no other.
  @Test
  void aChangeInALaggingLogIsToldWhenThatLogReachesTheBarrier() {
    begin();
    watch(2, Optional.of(START));
    answer(1, 1, 1, List.of());
    answer(2, 1, 1, List.of(change("a", 1)));
    answer(3, changes(1, 1, List.of(change("a", 1)), 2, List.of(), 1, 0));
    assertEquals(List.of(), toldKeys());

    answer(3, 1, 2, List.of(change("b", 2)));
    assertEquals(change("a", 1).version(), lastChange().version());
    assertEquals(List.of(), rewritten);
  }

  private void resumeAndExpectTheSecondWrite(String position) {
    events.clear();
    watch(2, Optional.of(position));
    twoAnswer(List.of());
    twoAnswer(List.of());
    passSeconds(1);
    assertEquals(List.of(), toldKeys());
    assertEquals(List.of(new Key("a")), rewritten);

    Version second = change("a", 2).version();
    var again = new HeldKey(new Key("a"), change("a", 3).accepted(), second, false, 0);
    twoAnswer(List.of(again));
    assertTrue(lastBeginning().isResumed());
    assertEquals(second, lastChange().version());
  }

  private void twoAnswer(List<HeldKey> changes) {
    for (int node = 1; node <= 2; node++) {
      answer(node, 1, questions.get(new NodeId(node)).after() + 1, changes);
    }
  }

  /// Another node has told the second write. This one heard of it only in the next epoch.
  @Test
  void noOlderChangeIsToldWhileANewerOneIsUndecided() {
    begin();
    answer(1, 1, 1, List.of(change("a", 1)));
    answer(2, 1, 1, List.of(change("a", 1)));
    voters = voters.moved(2);
    handle(new Input.Told<>(new Notice.MapAdopted(2)));
    answer(1, 1, 2, List.of(change("a", 2)));
    answer(2, 1, 2, List.of(change("a", 2)));
    events.clear();

    watch(2, Optional.of(START));
    answerNothingNew();
    assertEquals(List.of(), toldKeys());

    answer(1, 1, 3, List.of(change(2, "a", 3)));
    answer(2, 1, 3, List.of(change(2, "a", 3)));
    assertTrue(lastBeginning().isResumed());
    assertEquals(change(2, "a", 3).version(), lastChange().version());
  }

  /// The watcher got the second write, but its connection broke before the position came.
  @Test
  void aWatcherWaitsForWhatTheLogsHadWhenItCame() {
    positionAfterA();
    events.clear();

    watch(2, Optional.of(START));
    assertEquals(List.of(), toldKeys());

    answer(1, 1, 2, List.of(change("a", 2)));
    answer(2, 1, 2, List.of(change("a", 2)));
    assertTrue(lastBeginning().isResumed());
    assertEquals(change("a", 2).version(), lastChange().version());
  }

  /// Nodes 1 and 3 have the second write, so the watcher may know it.
  @Test
  void aLateQuorumForAnOlderChangeIsNotTold() {
    begin();
    watch(2, Optional.of(START));
    answer(1, 1, 1, List.of(change("a", 2)));
    answer(2, 1, 1, List.of(change("a", 1)));
    assertTrue(lastBeginning().isResumed());

    answer(3, changes(1, 1, List.of(change("a", 1)), 2, List.of(), 1, 0));
    assertEquals(List.of(), toldKeys());
    answer(3, 1, 2, List.of(change("a", 2)));
    assertEquals(change("a", 2).version(), lastChange().version());
  }

  /// As in a decommission: most nodes get new replicas, but each partition only one.
  @Test
  void aWatcherGoesOnAfterNodesHaveGotNewReplicas() {
    var other = new AtomicReference<>(ReplicaSet.of(1, nodes(2, 3, 4)));
    voters = ReplicaSet.of(1, nodes(1, 3, 4));
    directory =
        new OnePartition() {
          @Override
          public ReplicaSet voters() {
            return voters;
          }

          @Override
          public int partitions() {
            return 2;
          }

          @Override
          public Optional<ReplicaSet> replicaSet(int partition) {
            return Optional.of(partition == 0 ? voters : other.get());
          }
        };
    machine = machine(Rule.ALL);
    begin();
    answer(4, 1, 1, List.of());
    voters = voters.moving(2, nodes(1, 2, 3)).moved(3);
    other.set(other.get().moving(2, nodes(1, 2, 3)).moved(3));
    handle(new Input.Told<>(new Notice.MapAdopted(3)));
    answer(1, changes(1, 1, List.of(), 0, List.of(1), 3, 0));
    answer(2, changes(1, 1, List.of(), 0, List.of(0), 3, 0));
    watch(2, Optional.empty());
    String duringTheMove = lastBeginning().position();
    answer(1, 1, 1, List.of(change(3, "a", 1)));
    answer(2, 1, 1, List.of(change(3, "a", 1)));
    String afterIt = lastChanged().position();

    for (String position : List.of(START, duringTheMove, afterIt)) {
      events.clear();
      watch(3, Optional.of(position));
      answerNothingNew();
      answerNothingNew();
      assertTrue(lastBeginning().isResumed(), position);
      handle(new Input.Told<>(new Notice.Commanded(new Command.Unwatch(3))));
    }
  }

  @Test
  void aQuietKeyResumesHoweverBusyOthersWere() {
    watch(1, A);
    IntStream.rangeClosed(1, 3).forEach(node -> answer(node, 1, 1, List.of()));
    caughtUp = lastBeginning().position();
    for (int first = 1; first < 70_000; first += 1_000) {
      var changes =
          IntStream.range(first, first + 1_000).mapToObj(i -> change("k" + i, i)).toList();
      answer(1, 1, first, changes);
      answer(2, 1, first, changes);
    }

    watch(new Command.Watch(2, A, Optional.of(caughtUp), false, 5_000));
    answerNothingNew();
    assertTrue(lastBeginning().isResumed());
  }

  /// A refusal is kept for its Idempotency-Key, in a record without a version.
  @Test
  void aKeyThatNeverWasIsNotToldAsDeleted() {
    begin();
    answer(1, 1, 1, List.of(unwritten()));
    answer(2, 1, 1, List.of(unwritten()));
    watch(2, Optional.of(START));
    answerNothingNew();

    assertEquals(List.of(), toldKeys());
  }

  @Test
  void aDeletionIsToldAlthoughItsTombstoneIsForgotten() {
    positionAfterA();
    answer(1, 1, 2, List.of(tombstone(change("a", 2)), unwritten()));
    answer(2, 1, 2, List.of(unwritten()));

    assertEquals(KeyChange.of(tombstone(change("a", 2))), lastChange());
  }

  /// Nodes 4 and 5 are dead before this node begins to follow. The change of "b" stays undecided.
  @Test
  void aKeyWithItsQuorumIsWatchedWhileOthersHaveNone() {
    directory =
        new TwoPartitions(ReplicaSet.of(1, nodes(2, 3, 4)), ReplicaSet.of(1, nodes(3, 4, 5)));
    machine = machine(Rule.ALL);
    watch(1, A);
    answer(2, 1, 1, List.of());
    answer(3, 1, 1, List.of());
    passSeconds(1);
    answer(2, 1, 1, List.of(change("a", 2)));
    answer(3, 1, 1, List.of(change("b", 1), change("a", 2)));
    String position = lastChanged().position();
    assertEquals(List.of("a"), toldKeys());

    watch(new Command.Watch(2, A, Optional.of(position), false, 5_000));
    answer(2, 1, 2, List.of());
    answer(3, 1, 3, List.of());
    assertTrue(lastBeginning().isResumed());
    assertEquals(List.of(), toldKeys(), "a client that polls would never wait");
  }

  @Test
  void aFailureNamesOnlyDeadVotersOfTheKey() {
    List<NodeId> down = new ArrayList<>();
    directory = new TwoPartitions(voters, ReplicaSet.of(1, nodes(3, 4, 5)), down);
    machine = machine(Rule.ALL);
    watch(new Command.Watch(1, A, Optional.empty(), false, 100));
    watch(2, A);
    passSeconds(1);
    down.addAll(nodes(2, 3, 4));
    passSeconds(3);
    answer(1, 1, 1, List.of());
    passSeconds(1);

    assertEquals(
        List.of(
            new Event.OfWatch(List.of(1L), new WatchEvent.Failed(new Outcome.Reason.TimedOut())),
            new Event.OfWatch(
                List.of(2L), new WatchEvent.Failed(new Outcome.Reason.NoQuorum(nodes(2, 3))))),
        events);
  }

  @Test
  void aWatcherGoesOnFromThreeReplicasToFiveOfWhichTwoAreSilent() {
    String position = positionAfterA();
    voters = voters.moving(2, nodes(1, 2, 3, 4, 5)).moved(3);
    handle(new Input.Told<>(new Notice.MapAdopted(3)));
    events.clear();
    answer(1, 1, 2, List.of(change(3, "b", 2)));
    answer(2, 1, 2, List.of(change(3, "b", 2)));
    assertEquals(List.of(), events);
    answer(3, 1, 1, List.of(change(3, "b", 2)));
    assertEquals(List.of("b"), toldKeys());

    watch(2, Optional.of(position));
    answerNothingNew();
    assertTrue(lastBeginning().isResumed());
    assertEquals(List.of("b"), toldKeys());
  }

  private static HeldKey unwritten() {
    return new HeldKey(new Key("a"), change("a", 9).accepted(), Version.NONE, true, 0);
  }

  private static List<NodeId> nodes(int... numbers) {
    return IntStream.of(numbers).mapToObj(NodeId::new).toList();
  }

  /// Nodes 1 and 2 had accepted the change before the watcher listed its keys. Its node ignored it
  /// for lack of a quorum. Node 3 accepts it while the watcher is away.
  @Test
  void twoOfFiveMarksDoNotProveThatAChangeWasSeen() {
    voters = ReplicaSet.of(1, LongStream.rangeClosed(1, 5).mapToObj(NodeId::new).toList());
    watch(1, Optional.empty());
    answerWithChangeUpTo(2);
    passSeconds(2);
    passSeconds(5);
    String position = caughtUp.isEmpty() ? lastBeginning().position() : caughtUp;

    machine = machine(Rule.ALL);
    events.clear();
    watch(2, Optional.of(position));
    answerWithChangeUpTo(3);

    assertTrue(lastBeginning().isResumed());
    assertEquals(List.of("a"), toldKeys());
  }

  private void answerWithChangeUpTo(int lastHolder) {
    for (int node = 1; node <= 5; node++) {
      answer(node, 1, 1, node <= lastHolder ? List.of(change("a", 1)) : List.of());
    }
  }
}
