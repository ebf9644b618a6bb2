package io.trefoil.core.stabilization;

import static io.trefoil.core.stabilization.StabilizationNetwork.id;
import static io.trefoil.core.stabilization.StabilizationNetwork.ids;
import static io.trefoil.core.stabilization.StabilizationNetwork.tombstone;
import static io.trefoil.core.stabilization.StabilizationNetwork.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.RuleTest;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.core.stabilization.protocol.BucketSums;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Compare;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Compared;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.EpochMismatch;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Fetch;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Page;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StabilizerTest {

  private static final ReplicaSet STABLE = ReplicaSet.of(1, ids(1, 2, 3));
  private static final ReplicaSet MOVING = STABLE.moving(2, ids(1, 2, 4));

  private final StabilizationNetwork net = new StabilizationNetwork(7, 4);

  private void start(int... nodes) {
    for (int node : nodes) {
      net.site(node).start();
    }
  }

  @Test
  void replicasThatDifferBecomeEqual() {
    net.map(STABLE);
    net.site(1).put(0, "a", value(1, 1, 10));
    net.site(2).put(0, "a", value(1, 5, 10));
    net.site(2).put(0, "b", value(1, 2, 10));
    net.site(3).put(0, "c", tombstone(1, 3));
    start(1, 2, 3);
    assertEquals(List.of(0), net.site(1).progress().behind());
    net.run(Duration.ofSeconds(5));

    for (int node = 1; node <= 3; node++) {
      assertEquals(3, net.site(node).held(0).size());
      assertEquals(value(1, 5, 10), net.site(node).held(0).get(new Key("a")));
      assertTrue(net.site(node).isFullyReplicated(0));
      assertTrue(net.site(node).progress().isFullyReplicated());
      assertTrue(net.site(node).copying.isEmpty());
    }
  }

  @Test
  void foundersHaveNothingToCompare() {
    start(1, 2, 3);
    net.map(STABLE);
    net.run(Duration.ofSeconds(5));

    for (int node = 1; node <= 3; node++) {
      assertTrue(net.site(node).progress().isFullyReplicated());
    }
    assertEquals(0, compares());
  }

  @Test
  void aFounderThatWasRestartedComparesItsReplicas() {
    start(1, 2, 3);
    net.map(STABLE);
    net.site(1).put(0, "a", value(1, 1, 10));
    net.site(1).crash();
    start(1);
    net.run(Duration.ofSeconds(5));

    for (int node = 1; node <= 3; node++) {
      assertEquals(1, net.site(node).held(0).size());
    }
  }

  /// A voter that was cut off and not restarted does not know that it lacks something.
  @Test
  void aReplicaWithTooManyPendingKeysIsComparedAsAWhole() {
    net.scrubEvery = Duration.ofSeconds(100);
    start(1, 2, 3);
    net.map(STABLE, STABLE);
    net.site(1).put(1, "a", value(1, 1, 10));
    net.site(1).overflowed.add(1);
    net.run(Duration.ofSeconds(95));

    assertEquals(1, net.site(3).held(1).size());
    assertEquals(Set.of(), net.site(1).overflowed);
  }

  /// Eight at a time, and each of them twice, would take 100 s.
  @Test
  @Tag("slow")
  void manySuchReplicasAreComparedWithoutDelay() {
    overflow(400);
    net.run(Duration.ofSeconds(20));

    assertEquals(Set.of(), net.site(1).overflowed);
    assertEquals(1, net.site(3).held(399).size());
  }

  @Test
  void replicasThatStayOverflowedDoNotBlockTheOthers() {
    overflow(40);
    Set<Integer> hot = IntStream.range(0, 20).boxed().collect(Collectors.toSet());
    hot.forEach(partition -> net.site(1).overflowedNanos.put(partition, Long.MAX_VALUE));
    net.run(Duration.ofSeconds(18));

    assertEquals(hot, net.site(1).overflowed);
  }

  /// Only node 1 has a key of each partition. One partition is scrubbed per second.
  private void overflow(int partitions) {
    ReplicaSet[] sets = new ReplicaSet[partitions];
    Arrays.fill(sets, STABLE);
    net.scrubEvery = Duration.ofSeconds(partitions);
    net.map(sets);
    start(1, 2, 3);
    net.run(Duration.ofSeconds(2));
    for (int partition = 0; partition < partitions; partition++) {
      net.site(1).put(partition, "k" + partition, value(1, 1, 10));
      net.site(1).overflowed.add(partition);
      net.site(1).overflowedNanos.put(partition, net.now().nanos());
    }
  }

  @Test
  void oneVoterAloneIsFullyReplicatedAtOnce() {
    net.map(ReplicaSet.of(1, ids(1)));
    start(1);

    assertTrue(net.site(1).progress().isFullyReplicated());
  }

  /// Nothing else finds its damage and its left-over tombstones, or counts its keys.
  @Test
  void oneVoterAloneReadsItsReplica() {
    net.map(ReplicaSet.of(1, ids(1)));
    net.site(1).put(0, "a", value(1, 1, 10));
    net.site(1).overflowed.add(0);
    start(1);
    net.run(Duration.ofSeconds(5));

    assertEquals(1, net.site(1).keys());
    assertEquals(Set.of(), net.site(1).overflowed);
    assertTrue(net.site(1).copying.isEmpty());
  }

  @Test
  void newVoterIsCompleteOnlyWithAMajorityOfTheOld() {
    net.map(MOVING);
    net.site(1).put(0, "a", value(1, 1, 10));
    net.site(2).put(0, "b", value(1, 2, 10));
    start(1, 4);
    net.run(Duration.ofSeconds(5));
    assertFalse(net.site(4).isComplete(0), "one of three old voters is no majority");
    start(2);
    net.run(Duration.ofSeconds(5));

    assertTrue(net.site(4).isComplete(0));
    assertFalse(net.site(4).isFullyReplicated(0), "the voters are still moving");
    assertEquals(List.of(0), net.site(4).progress().unequal());
    assertEquals(2, net.site(4).held(0).size());
    assertEquals(
        1L,
        net.site(4).events.stream()
            .filter(
                event -> event instanceof Event.CopyFinished(int p, long e, _) && p == 0 && e == 2)
            .filter(event -> ((Event.CopyFinished) event).bytes() > 100)
            .count());
  }

  @Test
  void promisesAreCopiedAlsoWhereNoRecordDiffers() {
    net.map(MOVING);
    Register record = value(1, 1, 10);
    Ballot promised = value(1, 2, 10).accepted();
    net.site(1).put(0, "a", record);
    net.site(2).put(0, "a", record.promising(promised));
    net.site(2).put(0, "b", Register.EMPTY.promising(value(2, 1, 10).accepted()));
    start(1, 4);
    net.run(Duration.ofSeconds(5));
    assertEquals(Map.of(new Key("a"), record), net.site(4).held(0));
    start(2);
    net.run(Duration.ofSeconds(5));

    Ballot ofThisEpoch = Ballot.lowestOf(2);
    assertEquals(record.promising(promised), net.site(4).held(0).get(new Key("a")));
    assertEquals(Register.EMPTY.promising(ofThisEpoch), net.site(4).held(0).get(new Key("b")));
  }

  /// At most 32 partitions are copied at a time.
  @Test
  void partitionsWhosePagesCannotBeInstalledDoNotKeepOthersWaiting() {
    ReplicaSet[] sets = Collections.nCopies(33, MOVING).toArray(ReplicaSet[]::new);
    net.map(sets);
    for (int partition = 0; partition < 33; partition++) {
      net.site(1).put(partition, "a", value(1, 1, 10));
    }
    for (int partition = 0; partition < 32; partition++) {
      net.site(4).stalled.add(partition);
    }
    start(1, 2, 4);
    net.run(Duration.ofSeconds(30));
    assertTrue(net.site(4).isComplete(32));

    net.site(4).stalled.clear();
    net.run(Duration.ofSeconds(30));
    assertEquals(List.of(), net.site(4).progress().behind());
  }

  /// Node 1 missed a write. If it counted as complete, the move could end with a majority that
  /// lacks it.
  @RuleTest(Rule.CATCH_UP_FIRST)
  void voterFromBeforeIsBehindUntilItHasCaughtUp(Set<Rule> rules) {
    net.rules = rules;
    net.map(MOVING);
    net.site(2).put(0, "a", value(1, 1, 10));
    net.site(3).put(0, "a", value(1, 1, 10));
    start(1);
    net.run(Duration.ofSeconds(5));
    assertEquals(List.of(0), net.site(1).progress().behind(), "it lacks a chosen record");
    start(3);
    net.run(Duration.ofSeconds(5));
    assertTrue(net.site(1).isComplete(0));
    assertEquals(Set.of(new Key("a")), net.site(1).held(0).keySet());
  }

  @Test
  void aDepartingVoterCountsAsComplete() {
    net.map(MOVING);
    start(3);

    assertEquals(List.of(), net.site(3).progress().behind());
    assertEquals(List.of(0), net.site(3).progress().unequal());
  }

  /// The replica of a third voter was damaged. If that of the second one is damaged as well, the
  /// partition goes on with the one that is about to leave, and it lacked a chosen record.
  @Test
  void aDepartingVoterCatchesUpIfOnlyTwoOldVotersAreLeft() {
    net.map(ReplicaSet.of(1, ids(2, 3)).moving(2, ids(1, 2, 4)));
    net.site(2).put(0, "a", value(1, 1, 10));
    start(3);
    assertEquals(List.of(0), net.site(3).progress().behind());
    start(2);
    net.run(Duration.ofSeconds(5));

    assertTrue(net.site(3).isComplete(0));
    assertEquals(1, net.site(3).held(0).size());
  }

  @Test
  void sourceInAnotherEpochIsNoSource() {
    net.map(STABLE);
    net.site(2).learn(ReplicaSet.of(5, ids(1, 2, 3)));
    start(1, 2);
    net.run(Duration.ofSeconds(3));
    assertFalse(net.site(1).isComplete(0));
    assertTrue(
        net.sent.stream().anyMatch(s -> s.message() instanceof EpochMismatch(_, long e) && e == 5));
    net.site(1).learn(ReplicaSet.of(5, ids(1, 2, 3)));
    net.run(Duration.ofSeconds(3));

    assertTrue(net.site(1).isComplete(0));
  }

  @Test
  void sourceThatMayNotVoteDoesNotAnswer() {
    net.map(STABLE);
    net.site(2).mayVote = false;
    start(1, 2);
    net.run(Duration.ofSeconds(3));
    assertFalse(net.site(2).isComplete(0) && net.site(2).isFullyReplicated(0));
    assertTrue(
        net.sent.stream()
            .noneMatch(s -> s.from().id().equals(id(2)) && s.message() instanceof Compared));
    net.site(2).mayVote = true;
    net.run(Duration.ofSeconds(3));

    assertTrue(net.site(1).isComplete(0));
  }

  @Test
  void aSourceFoundEqualStartsNoComparisonOfItsOwn() {
    net.map(ReplicaSet.of(1, ids(1, 2)));
    start(1, 2);
    net.run(Duration.ofSeconds(3));
    net.site(1).crash();
    net.sent.clear();
    start(1);
    net.run(Duration.ofSeconds(3));

    assertTrue(net.site(1).isFullyReplicated(0) && net.site(2).isFullyReplicated(0));
    assertTrue(
        net.sent.stream()
            .noneMatch(s -> s.from().id().equals(id(2)) && s.message() instanceof Compare));
  }

  @Test
  void restartedVoterIsAskedWhatOnlyItHolds() {
    net.map(STABLE);
    start(1, 2, 3);
    net.run(Duration.ofSeconds(3));
    assertTrue(net.site(1).isFullyReplicated(0));
    net.site(3).crash();
    net.site(3).put(0, "only", value(1, 9, 10));
    start(3);
    net.run(Duration.ofSeconds(3));

    for (int node = 1; node <= 3; node++) {
      assertTrue(net.site(node).isFullyReplicated(0));
      assertEquals(value(1, 9, 10), net.site(node).held(0).get(new Key("only")));
    }
  }

  @Test
  void sourceThatRestartsInTheMiddleIsAskedOnFromThere() {
    net.map(ReplicaSet.of(1, ids(1, 2)));
    for (int i = 0; i < 200; i++) {
      net.site(2).put(0, "key" + i, value(1, i + 1, 100));
    }
    start(1, 2);
    net.run(Duration.ofMillis(75));
    int before = net.site(1).held(0).size();
    assertTrue(before > 0 && before < 200, before + " keys came before the restart");
    net.site(2).crash();
    start(2);
    net.run(Duration.ofSeconds(5));

    assertEquals(200, net.site(1).held(0).size());
    assertTrue(net.site(1).isFullyReplicated(0) && net.site(2).isFullyReplicated(0));
    assertEquals(
        1,
        net.sent.stream()
            .filter(s -> s.from().id().equals(id(1)))
            .filter(s -> s.message() instanceof Fetch(_, _, _, _, var after, _) && after.isEmpty())
            .map(s -> s.message().number())
            .distinct()
            .count(),
        "the copy went on where it was");
  }

  @Test
  void restartedAskerFetchesOnlyWhatIsStillMissing() {
    net.map(ReplicaSet.of(1, ids(1, 2)));
    for (int i = 0; i < 400; i++) {
      net.site(2).put(0, "key" + i, value(1, i + 1, 100));
      net.site(1).put(0, "key" + i, value(1, i + 1, 100));
    }
    net.site(1).held(0).remove(new Key("key77"));
    start(1, 2);
    net.run(Duration.ofSeconds(5));

    assertEquals(400, net.site(1).held(0).size());
    assertTrue(
        net.site(1).machine.orElseThrow().copiedBytes() < 400 * 164 / 16, "one bucket of 64");
  }

  private void copySlowlyForFiveSeconds() {
    net.copyBytesPerSecond = 20_000;
    net.map(ReplicaSet.of(1, ids(1, 2)));
    for (int i = 0; i < 200; i++) {
      net.site(2).put(0, "key" + i, value(1, i + 1, 1_000));
    }
    start(1, 2);
    net.run(Duration.ofSeconds(5));
  }

  /// Otherwise the session would go back, and copy all later pages again.
  @Test
  void aPageThatComesAgainIsIgnored() {
    copySlowlyForFiveSeconds();
    long copied = net.site(1).machine.orElseThrow().copiedBytes();
    var first =
        net.sent.stream()
            .filter(sent -> sent.message() instanceof Page && sent.to().equals(net.site(1).peer()))
            .findFirst();
    net.deliver(first.orElseThrow());
    assertEquals(copied, net.site(1).machine.orElseThrow().copiedBytes());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void theDefaultRateIsKeptOnlyIfEitherNodeHasClients(int withClients) {
    net.limitsIdleNodes = false;
    net.sharePercent = 100;
    if (withClients > 0) {
      net.site(withClients).hasClients = true;
    }
    copySlowlyForFiveSeconds();
    assertEquals(withClients == 0, net.site(1).held(0).size() == 200);
  }

  @Test
  void ratePerSecondIsKept() {
    copySlowlyForFiveSeconds();
    long copied = net.site(1).machine.orElseThrow().copiedBytes();
    assertTrue(copied > 80_000 && copied < 120_000, copied + " bytes in 5 s");
    net.run(Duration.ofSeconds(10));

    assertEquals(200, net.site(1).held(0).size());
  }

  @Test
  void thirtyTwoReplicasAreReadAtOnceAndMoreSessionsMayWaitForAnswers() {
    net.map(Collections.nCopies(300, ReplicaSet.of(1, ids(1, 2))).toArray(ReplicaSet[]::new));
    net.disturb(1);
    start(1, 2);
    Stabilizer asker = net.site(2).machine.orElseThrow();
    assertEquals(32, asker.sessions());

    net.run(Duration.ofSeconds(1));
    assertEquals(256, asker.sessions());
  }

  /// A new voter reads empty replicas, so many of its sessions are open.
  @Test
  void noMoreThanEightFullPagesAreAskedFor() {
    net.map(Collections.nCopies(200, MOVING).toArray(ReplicaSet[]::new));
    for (int partition = 0; partition < 200; partition++) {
      net.site(1).put(partition, "a", value(1, 1, 2_000));
      net.site(2).put(partition, "a", value(1, 1, 2_000));
      net.site(4).stalled.add(partition);
    }
    start(1, 2, 4);
    net.run(Duration.ofSeconds(5));

    assertEquals(32, net.site(4).machine.orElseThrow().sessions());
    assertEquals(8, net.sent.stream().filter(sent -> sent.message() instanceof Page).count());
  }

  /// The disk loses a key silently, and a client writes it again. Its old hash stays in the sums.
  @Test
  void sumsThatDifferWithoutAReasonAreReadAgain() {
    net.map(STABLE);
    start(1, 2, 3);
    net.run(Duration.ofSeconds(2));
    for (int draw = 1; draw <= 2; draw++) {
      net.site(1).held(0).clear();
      for (int node = 1; node <= 3; node++) {
        net.site(node).put(0, "a", value(1, draw, 10));
      }
    }
    net.site(3).crash();
    start(3);
    net.run(Duration.ofSeconds(2));

    Stabilizer wrong = net.site(1).machine.orElseThrow();
    var right = net.site(2).machine.orElseThrow().keptSums(0).orElseThrow();
    assertEquals(right, wrong.keptSums(0).orElse(right));
  }

  @Test
  void aCoVoterThatAsksAllTheTimeDoesNotStopComparisons() {
    net.map(STABLE);
    start(1, 2, 3);
    net.run(Duration.ofSeconds(20));
    net.site(1).put(0, "a", value(1, 1, 10));
    net.sent.clear();
    for (int number = 1; number <= 10; number++) {
      var question = new Compare(number, 0, 1, 1, BucketSums.EMPTY, Ballot.ZERO, List.of());
      net.site(1).take(new Input.Heard<>(net.site(2).peer(), question));
      net.run(Duration.ofMillis(100));
    }

    assertTrue(compares() > 0);
  }

  /// The most sessions of a node whose replicas have values of this size, as the source's have.
  @Test
  void surplusIsDroppedOnlyWhenTold() {
    net.map(ReplicaSet.of(1, ids(1)), ReplicaSet.of(1, ids(2)));
    net.site(1).put(0, "a", value(1, 1, 10));
    net.site(1).put(1, "b", value(1, 1, 10));
    start(1);
    net.run(Duration.ofSeconds(5));
    assertEquals(List.of(1), net.site(1).progress().surplus());
    assertEquals(List.of(), net.site(1).dropped);
    net.site(1).allowToDrop(List.of(0, 1, 9));

    assertEquals(List.of(1), net.site(1).dropped, "the other it votes for, the third is none");
  }

  @Test
  void scrubFindsAndRepairsWhatRotted() {
    net.scrubEvery = Duration.ofSeconds(20);
    net.map(STABLE);
    net.site(1).put(0, "a", value(1, 1, 10));
    start(1, 2, 3);
    net.run(Duration.ofSeconds(5));
    net.site(2).held(0).clear();
    net.run(Duration.ofSeconds(40));

    assertEquals(value(1, 1, 10), net.site(2).held(0).get(new Key("a")));
    assertTrue(net.site(2).isFullyReplicated(0));
  }

  @Test
  void replicaThatCannotBeReadIsNeitherCompleteNorASource() {
    net.scrubEvery = Duration.ofSeconds(2);
    net.map(STABLE);
    start(1, 2, 3);
    net.run(Duration.ofSeconds(5));
    net.site(2).unreadable.add(0);
    net.run(Duration.ofSeconds(5));
    assertEquals(List.of(new Event.ReplicaDamaged(0)), net.events);
    assertEquals(List.of(0), net.site(2).progress().behind());
    net.site(1).crash();
    net.site(3).crash();
    start(1);
    net.run(Duration.ofSeconds(5));

    assertFalse(net.site(1).isComplete(0));
    assertTrue(net.site(2).copying.isEmpty());
  }

  @Test
  void scrubWithoutADifferenceTakesNothingBack() {
    net.scrubEvery = Duration.ofSeconds(1);
    net.map(STABLE);
    start(1, 2, 3);
    net.run(Duration.ofSeconds(5));
    long before = compares();
    for (int i = 0; i < 2_000; i++) {
      net.run(Duration.ofMillis(2));
      assertTrue(net.site(1).isFullyReplicated(0));
    }

    assertTrue(compares() - before >= 18, "three nodes compared with two others each second");
  }

  private long compares() {
    return net.sent.stream().filter(s -> s.message() instanceof Compare).count();
  }

  @Test
  void pendingKeysKeepAReplicaOpen() {
    net.map(STABLE);
    net.site(1).pending.add(0);
    start(1, 2, 3);
    net.run(Duration.ofSeconds(5));
    assertEquals(List.of(0), net.site(1).progress().unequal());
    net.site(1).pending.clear();

    assertTrue(net.site(1).progress().isFullyReplicated());
  }

  @Test
  void equalReplicasAreToldWithTheTimeTheyWereReadAt() {
    net.map(STABLE);
    start(1, 2, 3);
    net.run(Duration.ofSeconds(5));

    long until = net.site(1).equal.get(0);
    assertTrue(until < Duration.ofSeconds(1).toNanos() && until >= -1, "until " + until);
  }

  @Test
  void floorIsTakenOverAlsoWhereNothingElseDiffers() {
    Ballot floor = value(1, 9, 0).accepted();
    net.map(STABLE);
    net.site(2).floors.put(0, floor);
    start(1, 2, 3);
    net.run(Duration.ofSeconds(5));

    assertEquals(Optional.of(floor), Optional.ofNullable(net.site(1).floors.get(0)));
    assertEquals(Optional.of(floor), Optional.ofNullable(net.site(3).floors.get(0)));
  }
}
