package io.trefoil.core.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.OnePartition;
import io.trefoil.core.RuleTest;
import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.memory.TestPools;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.model.table.KeyChange;
import io.trefoil.core.model.table.WatchedKeys;
import io.trefoil.core.operation.WatchEvent;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.core.watch.protocol.WatchAlarm;
import io.trefoil.core.watch.protocol.WatchMessage;
import io.trefoil.core.watch.protocol.WatchPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WatchMachineTest extends WatchFixture {

  @Test
  void aWatcherBeginsWhenAllLogsAreKnown() {
    watch(1, Optional.empty());
    answer(1, 1, 1, List.of());
    answer(2, 1, 1, List.of());
    assertEquals(List.of(), events);
    answer(3, 1, 1, List.of());
    assertFalse(lastBeginning().isResumed());
  }

  /// No log of the new voters reaches back to the time when the watcher came.
  @Test
  void aWatcherBeginsAlthoughAllVotersChangedWhileItWaited() {
    watch(1, Optional.empty());
    voters = voters.moving(2, List.of(new NodeId(4), new NodeId(5), new NodeId(6))).moved(3);
    handle(new Input.Told<>(new Notice.MapAdopted(3)));
    for (int second = 0; second < 4; second++) {
      for (int node = 4; node <= 6; node++) {
        answer(node, 1, 1, List.of());
      }
      passSeconds(1);
    }
    assertEquals(1, events.size());
    assertFalse(lastBeginning().isResumed());
  }

  @RuleTest(Rule.TELL_WHAT_IS_CHOSEN)
  void aChangeIsToldWhenAQuorumHasReportedIt(Set<Rule> rules) {
    machine = machine(rules);
    begin();
    answer(1, 1, 1, List.of(change("a", 1)));
    assertEquals(List.of(), events);
    answer(2, 1, 1, List.of(change("a", 1)));
    assertEquals(List.of("a"), toldKeys());
    answer(3, 1, 1, List.of(change("a", 1)));
    assertEquals(List.of(), toldKeys(), "it is told once");
  }

  /// Its disk may have gone back in time. It would copy what it had promised to refuse, and
  /// followers would count that as a vote.
  @Test
  void aNodeShowsItsLogOnlyOnceItsDiskIsConfirmed() {
    var isConfirmed = new AtomicBoolean();
    directory =
        new OnePartition() {
          @Override
          public ReplicaSet voters() {
            return voters;
          }

          @Override
          public boolean mayCoordinate() {
            return isConfirmed.get();
          }
        };
    machine = machine(Rule.ALL);
    List<Object> answers = new ArrayList<>();
    var wanted = new WatchMessage.Wanted(1, 1, 1, List.of(), Optional.empty());
    Input<WatchMessage, WatchAlarm> question =
        new Input.Heard<>(
            directory.peer(new NodeId(1)), new WatchMessage.Follow(0, 0, 0, 0, wanted));

    machine.on(question, new Now(0, 0), answers::add);
    assertEquals(List.of(), answers);
    isConfirmed.set(true);
    machine.on(question, new Now(0, 0), answers::add);
    assertEquals(1, answers.stream().filter(Effect.Send.class::isInstance).count());
  }

  @Test
  void aKeyWhoseChangeOnlyOneVoterHasIsWrittenAgain() {
    begin();
    answer(1, 1, 1, List.of(change("a", 1)));
    nanos += 2_000_000_000L;
    handle(new Input.Fired<>(new WatchAlarm.CheckDue(), 0));
    assertEquals(List.of(new Key("a")), rewritten);
  }

  /// All nodes have lost power. Node 1 alone has a record that the watcher does not find when it
  /// lists the keys. The others copy it before their logs count, so no log will show it.
  @Test
  void aWatcherResyncsWhenMostVotersHaveCompletedTheirReplicas() {
    watch(1, Optional.empty());
    answer(1, 1, 1, List.of());
    for (int node = 2; node <= 3; node++) {
      answer(node, changes(1, 1, List.of(), 0, List.of(0), 1, 0));
    }
    assertFalse(lastBeginning().isResumed());
    events.clear();
    passSeconds(1);
    assertEquals(List.of(), events);

    for (int i = 0; i < 2; i++) {
      for (int node = 1; node <= 3; node++) {
        answer(node, 1, 1, List.of());
      }
      passSeconds(1);
    }
    assertEquals(1, events.size(), "it resyncs once");
    assertFalse(lastBeginning().isResumed());
  }

  @RuleTest(Rule.RESYNC_AFTER_GAPS)
  void whenNoLogIsLeftWatchersResyncAtOnce(Set<Rule> rules) {
    machine = machine(rules);
    begin();
    answer(1, changes(2, 1, List.of(), 0, List.of(0), 1, 0));
    answer(2, changes(2, 1, List.of(), 0, List.of(0), 1, 0));
    assertEquals(List.of(), events);
    answer(3, 2, 1, List.of());
    for (int node = 1; node <= 3; node++) {
      answer(node, 2, 1, List.of());
    }
    passSeconds(1);
    assertFalse(events.isEmpty(), "the watcher learns that changes may be missing");
    assertFalse(lastBeginning().isResumed());
  }

  /// Nodes 1 and 2 accepted the change. The voters that are left report what is written again.
  @RuleTest(Rule.FINISH_CHANGES)
  void aChangeIsToldAlthoughAVoterDiedBeforeItReportedIt(Set<Rule> rules) {
    machine = machine(rules);
    begin();
    answer(1, 1, 1, List.of(change("a", 1)));
    passSeconds(3);
    List<HeldKey> again = rewritten.stream().map(key -> change(key.text(), 2)).toList();
    answer(1, 1, 2, again);
    answer(3, 1, 1, again);
    assertEquals(List.of("a"), toldKeys());
  }

  @Test
  void aWatcherGoesOnAtAnotherNodeAndMissesNothing() {
    String position = positionAfterA();

    machine = machine(Rule.ALL);
    events.clear();
    watch(2, Optional.of(position));
    for (int node = 1; node <= 3; node++) {
      answer(node, 1, 1, List.of(change("a", 1), change("b", 2)));
    }
    assertTrue(lastBeginning().isResumed());
    assertEquals(List.of("b"), toldKeys());
  }

  /// Node 1 was restarted meanwhile, so only the logs of nodes 2 and 3 go on. When one of these
  /// ends too, it does not help that the new log of node 1 was followed from its start: what this
  /// node accepted before may be missing there.
  @Test
  void aWatcherFromAnotherNodeResyncsWhenMostLogsThatItKnewHaveEnded() {
    begin();
    answer(2, 1, 1, List.of(change("a", 1)));
    answer(3, 1, 1, List.of(change("a", 1)));
    String position = lastChanged().position();

    machine = machine(Rule.ALL);
    watch(2, Optional.of(position));
    answer(1, 2, 1, List.of());
    answer(2, 1, 1, List.of(change("a", 1)));
    answer(3, 1, 1, List.of(change("a", 1)));
    passSeconds(2);
    assertTrue(lastBeginning().isResumed());
    WatchPosition now = WatchPosition.parse(lastBeginning().position()).orElseThrow();
    assertFalse(now.marks().get(new NodeId(1)).isWhole());

    answer(2, 2, 1, List.of());
    passSeconds(1);
    assertFalse(lastBeginning().isResumed());
  }

  /// Nodes 2 and 3 may have accepted a change before they were restarted that node 1 had before the
  /// watcher began.
  @Test
  void aWatcherDoesNotGoOnWithOneLog() {
    watch(1, Optional.of("1.0000000000000001-1-0.0000000000000002-1-0.0000000000000003-1-0"));
    answer(1, 1, 1, List.of());
    answer(2, 2, 1, List.of());
    answer(3, 2, 1, List.of());
    assertFalse(lastBeginning().isResumed());
  }

  /// All watchers of a node that died may come at once. The changes are looked through once for
  /// those that want the same, not for each of them.
  @Test
  void watchersThatWantTheSameGoOnTogether() {
    String position = positionAfterA();

    machine = machine(Rule.ALL);
    events.clear();
    watch(1, Optional.empty());
    watch(2, Optional.of(position));
    watch(3, Optional.of(position));
    for (int node = 1; node <= 3; node++) {
      answer(node, 1, 1, List.of(change("a", 1), change("b", 2)));
    }
    answerNothingNew();
    assertEquals(
        List.of(2L, 3L),
        events.stream()
            .filter(each -> each.event() instanceof WatchEvent.Began)
            .toList()
            .getLast()
            .watches());
    assertEquals(List.of("b"), toldKeys());
  }

  @Test
  void aWatcherThatWasAwayForTooLongResyncs() {
    String position = positionAfterA();

    machine = machine(Rule.ALL);
    events.clear();
    watch(2, Optional.of(position));
    for (int node = 1; node <= 3; node++) {
      answer(node, 1, 5, List.of(change("b", 5)));
    }
    assertFalse(lastBeginning().isResumed());
  }

  /// The watcher began after "a" was written twice. Its node follows the log of node 1 from then
  /// on. Node 2 has only the first write, and the log of node 3 comes late. The watcher has found
  /// the second write by its listing.
  @RuleTest(Rule.TELL_WHAT_IS_LATEST)
  void aNewWatcherIsNotToldAChangeThatWasOutdatedWhenItBegan(Set<Rule> rules) {
    machine = machine(rules);
    watch(1, Optional.empty());
    answer(1, 1, 2, List.of());
    answer(2, 1, 1, List.of(change("a", 1)));
    passSeconds(1);
    assertFalse(lastBeginning().isResumed());
    answer(3, 1, 1, List.of(change("a", 1), change("a", 2)));
    assertEquals(List.of(), toldKeys());
  }

  /// In the same case, a node of release 84df5d27 tells the first write. The watcher leaves with
  /// this position, before it is told the second one.
  @Test
  void aWatcherThatWasToldAnOldChangeIsToldTheLastOneAtAnotherNode() {
    watch(2, Optional.of("1.0000000000000001-1-1.0000000000000002-1-1.0000000000000003-1-1x"));
    answer(1, 1, 1, List.of(change("a", 2)));
    answer(2, 1, 1, List.of(change("a", 1)));
    answer(3, 1, 1, List.of(change("a", 1), change("a", 2)));
    assertTrue(lastBeginning().isResumed());
    assertEquals(List.of("a"), toldKeys());
  }

  /// The first accept of "a" is followed by another one before any quorum has reported it.
  @Test
  void aPositionDoesNotPassAKeyThatWasAcceptedTwiceAndIsNotDecided() {
    begin();
    answer(1, 1, 1, List.of(change("a", 1), change("a", 2), change("b", 3)));
    answer(3, 1, 1, List.of(change("b", 3)));
    String position = lastChanged().position();

    machine = machine(Rule.ALL);
    events.clear();
    watch(2, Optional.of(position));
    answer(1, 1, 1, List.of(change("a", 1), change("a", 2), change("b", 3)));
    answer(2, 1, 1, List.of(change("a", 1)));
    answer(3, 1, 1, List.of(change("b", 3)));
    passSeconds(2);
    assertTrue(lastBeginning().isResumed());
    passSeconds(1);
    assertEquals(List.of(new Key("a")), rewritten);
  }

  /// One voter's log alone does not tell whether a change took effect, or was replaced since.
  @Test
  void whatOnlyOneLogHasFromBeforeIsWrittenAgainAndNotTold() {
    watch(1, Optional.of("1.0000000000000001-1-5.0000000000000002-1-5.0000000000000003-1-0"));
    answer(1, 1, 6, List.of());
    answer(2, 1, 6, List.of());
    answer(3, 1, 1, List.of(change("a", 1)));
    passSeconds(2);
    assertTrue(lastBeginning().isResumed());
    assertEquals(List.of(), toldKeys());
    passSeconds(1);
    assertEquals(List.of(new Key("a")), rewritten);
  }

  @Test
  void aWatcherThatListsTheKeysNeedsNoOldChange() {
    watch(1, Optional.empty());
    answer(1, 1, 1, List.of());
    answer(2, 1, 1, List.of());
    answer(3, 1, 1, List.of(change("a", 1)));
    passSeconds(5);
    assertEquals(List.of(), rewritten);
  }

  @Test
  void aChangeFromBeforeThatTakesEffectLaterIsTold() {
    watch(1, Optional.empty());
    answer(1, 1, 1, List.of());
    answer(2, 1, 1, List.of());
    answer(3, 1, 1, List.of(change("a", 1)));
    passSeconds(2);
    answer(1, 1, 1, List.of(change("a", 1)));
    assertEquals(List.of("a"), toldKeys());
  }

  /// The watchers began when a quorum had answered. The late log may reach back much further.
  @Test
  void whatOnlyTheHistoryOfALateLogHasIsNotWrittenAgain() {
    watch(1, Optional.empty());
    answer(1, 1, 1, List.of());
    answer(2, 1, 1, List.of());
    passSeconds(1);
    assertFalse(lastBeginning().isResumed());

    answer(3, 1, 1, List.of(change("old", 1), change("a", 2)));
    answer(1, 1, 1, List.of(change("b", 3)));
    answer(3, 1, 3, List.of(change("c", 4)));
    passSeconds(2);

    assertEquals(List.of(new Key("b"), new Key("c")), rewritten);
  }

  /// More than are kept.
  @Test
  void anOldChangeThatIsForgottenHoldsNoPositionBack() {
    memory = TestPools.ofHeap(8L * 100_000);
    machine = machine(Rule.ALL);
    int kept = 100;
    watch(1, Optional.empty());
    answer(1, 1, 1, List.of());
    answer(2, 1, 1, List.of());
    answer(3, 1, 1, IntStream.rangeClosed(1, kept).mapToObj(i -> change("old" + i, i)).toList());
    passSeconds(2);
    answer(1, 1, 1, List.of(change("a", kept + 1)));
    answer(2, 1, 1, List.of(change("a", kept + 1)));
    String position = lastChanged().position();
    assertEquals(
        kept, WatchPosition.parse(position).orElseThrow().marks().get(new NodeId(3)).after());
  }

  /// Node 1 has left and returned. Its log still has "a", but its replica is a new one, and "a" may
  /// have changed in between.
  @Test
  void whatAVoterReportedBeforeItLeftDoesNotCount() {
    ReplicaSet without = ReplicaSet.of(1, List.of(new NodeId(2), new NodeId(3), new NodeId(4)));
    voters = without.moving(5, voters.target()).moved(6);
    watch(1, Optional.empty());
    answer(1, 1, 1, List.of(change("a", 1)));
    answer(2, 1, 1, List.of(change("a", 1)));
    assertEquals(List.of(), toldKeys());
    answer(3, 1, 1, List.of());
    events.clear();
    watch(2, Optional.of("1." + new NodeId(2) + "-1-0." + new NodeId(3) + "-1-0"));
    answerNothingNew();
    passSeconds(2);
    assertTrue(lastBeginning().isResumed());
    assertEquals(List.of(), toldKeys());
  }

  /// While the partition moved, 3 and 4 were a majority of its new voters only. A later value has
  /// replaced this one, and its writer was told that it was refused. Found by seed 98040063 of
  /// mayhem with 4 nodes.
  @Test
  void aMajorityOfTheNewVotersDoesNotCountAfterTheMove() {
    voters = voters.moving(2, List.of(new NodeId(2), new NodeId(3), new NodeId(4)));
    watch(1, Optional.empty());
    for (int node = 1; node <= 4; node++) {
      answer(node, 1, 1, List.of());
    }
    events.clear();
    voters = voters.moved(3);
    handle(new Input.Told<>(new Notice.MapAdopted(3)));
    answer(3, 1, 1, List.of(change(2, "a", 1)));
    answer(4, 1, 1, List.of(change(2, "a", 1)));
    assertEquals(List.of(), toldKeys());
    passSeconds(2);
    assertEquals(List.of(new Key("a")), rewritten);
  }

  @Test
  void whenAPartitionMayHaveLostChangesAllWatchersResync() {
    begin();
    voters = voters.forced(2, List.of(new NodeId(1)), voters.all(), Set.of());
    handle(new Input.Told<>(new Notice.MapAdopted(2)));
    for (int node = 1; node <= 3; node++) {
      answer(node, 1, 1, List.of());
    }
    passSeconds(1);
    assertFalse(lastBeginning().isResumed());
  }

  /// When the watcher listed the keys, only node 3 had the record of "a". Node 1 accepts it after
  /// the watcher has left.
  @Test
  void aWatcherIsToldWhatTookEffectAfterItLeft() {
    watch(1, Optional.empty());
    answer(1, 1, 1, List.of());
    answer(2, 1, 1, List.of());
    answer(3, 1, 1, List.of(change("a", 1)));
    passSeconds(2);
    answer(1, 1, 1, List.of(change("b", 2)));
    answer(2, 1, 1, List.of(change("b", 2)));
    String position = lastChanged().position();

    machine = machine(Rule.ALL);
    events.clear();
    watch(2, Optional.of(position));
    answer(1, 1, 1, List.of(change("b", 2), change("a", 1)));
    answer(2, 1, 1, List.of(change("b", 2)));
    answer(3, 1, 1, List.of(change("a", 1)));
    passSeconds(2);
    assertTrue(lastBeginning().isResumed());
    assertEquals(List.of("a"), toldKeys());
  }

  /// Only node 2 had the record when the watcher listed the keys, and its node had not heard of
  /// node 3. Found by seed 19009 of [WatchRunsTest].
  @Test
  void aChangeWhoseQuorumNeedsALogWithoutAMarkIsTold() {
    watch(1, Optional.of("1.0000000000000001-1-0.0000000000000002-1-1"));
    answer(1, 1, 1, List.of());
    answer(2, 1, 1, List.of(change("a", 1)));
    answer(3, 1, 1, List.of(change("a", 1)));
    answer(1, 1, 1, List.of(change("a", 1)));

    assertTrue(lastBeginning().isResumed());
    assertEquals(List.of("a"), toldKeys());
  }

  /// The log of node 3 always comes last, so the other two are the quorum.
  @Test
  void aWatcherThatMissedAForgottenChangeResyncs() {
    memory = TestPools.ofHeap(8L * 100_000);
    machine = machine(Rule.ALL);
    int kept = 100;
    begin();
    answer(1, 1, 1, List.of(change("a", 1)));
    answer(2, 1, 1, List.of(change("a", 1)));
    answer(3, 1, 1, List.of(change("a", 1)));
    for (int i = 2; i <= kept + 1; i++) {
      for (int node = 1; node <= 3; node++) {
        answer(node, 1, i, List.of(change("other" + i, i)));
      }
    }
    events.clear();
    var command =
        new Command.Watch(
            2,
            new WatchedKeys.WithPrefix("a"),
            Optional.of("1.0000000000000001-1-0.0000000000000002-1-0.0000000000000003-1-0"),
            false,
            5_000);
    watch(command);
    answerNothingNew();
    assertFalse(lastBeginning().isResumed());
  }

  /// Node 3 may have accepted a change before it was restarted, and may have given it to the
  /// others. Then no log shows it any more when these restart, too.
  @Test
  void aLogThatBeganAfterTheWatchersIsNotEnough() {
    watch(1, Optional.empty());
    answer(1, 1, 1, List.of());
    answer(2, 1, 1, List.of());
    passSeconds(1);
    answer(3, 2, 1, List.of());
    events.clear();
    for (int i = 0; i < 2; i++) {
      answer(1, 2, 1, List.of());
      answer(2, 2, 1, List.of());
      answer(3, 2, 1, List.of());
    }
    passSeconds(1);
    assertFalse(lastBeginning().isResumed());
  }

  /// Node 1 served the watcher and died before it had sent the end of its log to anybody else. Node
  /// 3 had missed the change.
  @Test
  void aWatcherGoesOnWhenItsNodeHasDied() {
    String position = positionAfterA();

    machine = machine(Rule.ALL);
    begin();
    watch(2, Optional.of(position));
    answer(3, 1, 1, List.of());
    assertEquals(List.of(), events, "node 2 still tells what the watcher knows");
    answer(2, 1, 1, List.of(change("a", 1)));
    passSeconds(1);
    assertEquals(List.of(new Key("a")), rewritten);
    answer(2, 1, 2, List.of(change("a", 2)));
    answer(3, 1, 1, List.of(change("a", 2)));
    assertTrue(lastBeginning().isResumed());
  }

  /// Node 1 has the tombstone already. Only then the others tell that they had accepted the value.
  @Test
  void aPositionDoesNotPassAnExpiryThatWasNotTold() {
    HeldKey put = expiring(change("a", 1), 1_000);
    begin();
    answer(1, 1, 1, List.of(put, expiryOf(put)));
    answer(2, 1, 1, List.of(put));
    answer(3, 1, 1, List.of(put));
    assertEquals(1, events.size());
    String position = lastChanged().position();

    machine = machine(Rule.ALL);
    events.clear();
    watch(2, Optional.of(position));
    for (int node = 1; node <= 3; node++) {
      answer(node, 1, 1, List.of(put, expiryOf(put)));
    }
    passSeconds(2);
    assertTrue(lastBeginning().isResumed());
    assertEquals(List.of("a"), toldKeys());
  }

  /// The clocks could still be set back, and readers would find the value again.
  @Test
  void anExpiryIsToldOnlyWhenAQuorumHasItsTombstone() {
    HeldKey put = expiring(change("a", 1), 1_000);
    begin();
    passSeconds(9);
    answer(1, 1, 1, List.of(put, expiryOf(put)));
    answer(2, 1, 1, List.of(put));
    answer(3, 1, 1, List.of(put));
    assertEquals(KeyChange.Kind.PUT, lastChange().kind());

    answer(2, 1, 2, List.of(expiryOf(put)));
    assertEquals(KeyChange.Kind.EXPIRE, lastChange().kind());
  }

  private static HeldKey expiryOf(HeldKey put) {
    return new HeldKey(
        put.key(), change("a", 2).accepted(), put.version(), true, put.expiresAtMillis());
  }

  /// Nodes 1, 2 and 3 vote for "a", nodes 3, 4 and 5 for all other keys.
  @Test
  void aWatcherEndsOnlyIfItsOwnKeysHaveNoQuorum() {
    ReplicaSet others = ReplicaSet.of(1, List.of(new NodeId(3), new NodeId(4), new NodeId(5)));
    directory = new TwoPartitions(voters, others);
    machine = machine(Rule.ALL);
    watch(1, new WatchedKeys.One(new Key("a")));
    watch(2, new WatchedKeys.One(new Key("b")));
    for (int node = 1; node <= 5; node++) {
      answer(node, 1, 1, List.of());
    }
    events.clear();
    for (int i = 0; i < 15; i++) {
      passSeconds(1);
      for (int node = 1; node <= 3; node++) {
        answer(node, 1, 1, List.of());
      }
    }
    assertEquals(List.of(List.of(2L)), events.stream().map(this::failed).toList());
  }

  private List<Long> failed(Event.OfWatch event) {
    assertInstanceOf(WatchEvent.Failed.class, event.event());
    return event.watches();
  }
}
