package io.trefoil.core.listing;

import static io.trefoil.core.listing.ListingMachineTest.ballot;
import static io.trefoil.core.listing.ListingMachineTest.expiring;
import static io.trefoil.core.listing.ListingMachineTest.tombstone;
import static io.trefoil.core.listing.ListingMachineTest.value;
import static io.trefoil.core.listing.TableNetwork.PARTITIONS;
import static io.trefoil.core.listing.TableNetwork.ids;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.MachineNetwork;
import io.trefoil.core.RuleTest;
import io.trefoil.core.listing.protocol.ListingMessage;
import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.HiddenKeys;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.KeyLock;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.TransactionId;
import io.trefoil.core.model.Version;
import io.trefoil.core.model.table.CountedKeys;
import io.trefoil.core.model.table.KeyRange;
import io.trefoil.core.operation.CountRequest;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Outcome.Counted;
import io.trefoil.core.ring.ReplicaSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Nodes 1, 2 and 3 vote for all partitions, and 4 counts for its clients. Each value has one byte.
class CountTest {

  private static final ReplicaSet VOTERS = ReplicaSet.of(1, ids(1, 2, 3));
  private static final CountedKeys RANGE = CountedKeys.in(new KeyRange.Interval("b", "z"));
  private static final CountedKeys ALL =
      CountedKeys.in(KeyRange.ALL.remaining("", Optional.empty()));
  private static final Counted NOTHING = new Counted(0, 0, List.of(0, 1, 2, 3), List.of());

  private final ListingNetwork net = new ListingNetwork(7, 4);
  private long number;

  @BeforeEach
  void start() {
    start(Rule.ALL);
  }

  private void start(Set<Rule> rules) {
    net.rules = rules;
    net.map(1, VOTERS);
    IntStream.rangeClosed(1, 4).forEach(node -> net.site(node).start());
  }

  @Test
  void aCountHasTheValuesOnWhichAQuorumAgreesAndReadsNoRegister() {
    IntStream.range(10, 50).forEach(i -> hold("b" + i, value(1), 1, 2));
    for (String key : List.of("a", "z", "trefoil/x", HiddenKeys.of("x").text())) {
      hold(key, value(1), 1, 2, 3);
    }
    hold("deleted", tombstone(1), 1, 2, 3);

    assertEquals(counted(41, 160 + 10), count(RANGE));
    assertEquals(counted(42, 160 + 4), count(CountedKeys.PLAIN));
    assertEquals(counted(43, 160 + 14), count(ALL));
    for (int node = 1; node <= 3; node++) {
      assertEquals(0, net.site(node).registersRead);
      assertEquals(0, net.site(node).views);
    }
  }

  /// Node 1 has missed the deletion of one key. Node 2 alone has a put of another.
  @RuleTest(Rule.COUNT_BY_CHECKSUMS)
  void equalTotalsAreNoProof(Set<Rule> rules) {
    start(rules);
    String other =
        IntStream.range(11, 100)
            .mapToObj(i -> "b" + i)
            .filter(key -> PARTITIONS.of(new Key(key)) == PARTITIONS.of(new Key("b10")))
            .findFirst()
            .orElseThrow();
    hold("b10", value(1), 1);
    hold("b10", tombstone(2), 2, 3);
    hold(other, value(3), 2);
    net.site(3).crash();
    assertEquals(uncounted("b10"), count(RANGE));
  }

  /// The transaction has committed at its primary key, and gives this key its first value.
  @RuleTest(Rule.COUNT_NO_LOCKED_REPLICA)
  void aPartitionWithALockIsListed(Set<Rule> rules) {
    start(rules);
    var owner = new TransactionId(1, new NodeId(1), 1);
    var lock =
        new KeyLock(owner, new Version(ballot(Long.MAX_VALUE >> 22)), Optional.empty(), List.of());
    Record locked = tombstone(1).record().orElseThrow().withLock(Optional.of(lock));
    hold("b", Register.accepting(ballot(2), locked), 1, 2, 3);
    assertEquals(uncounted("b"), count(CountedKeys.PLAIN));
  }

  @Test
  void aDeletionThatOneVoterAloneHoldsIsNotCounted() {
    hold("b", tombstone(2), 1);
    hold("b", value(1), 3);
    assertEquals(uncounted("b"), count(RANGE));
  }

  @Test
  void expiredKeysAreNamedOnceAndTheirPartitionsStillCount() {
    hold("a", expiring(1, MachineNetwork.WALL_MILLIS), 1, 2, 3);
    hold("b", expiring(1, MachineNetwork.WALL_MILLIS), 1, 2, 3);
    hold("c", expiring(1, MachineNetwork.WALL_MILLIS + 100_000), 1, 2, 3);

    assertEquals(new Counted(1, 2, List.of(), List.of(new Key("b"))), count(RANGE));
    Counted plain = count(CountedKeys.PLAIN);
    assertEquals(1, plain.keys());
    assertEquals(List.of("a", "b"), plain.expired().stream().map(Key::text).sorted().toList());
  }

  @Test
  void tooManyExpiredKeysLeaveTheirPartitionsToListings() {
    for (int i = 0; i < 1_000; i++) {
      hold("b".repeat(500) + i, expiring(1, MachineNetwork.WALL_MILLIS), 1, 2, 3);
    }
    assertEquals(NOTHING, count(RANGE));
  }

  @Test
  void aDamagedReplicaOrOneWithoutChecksumsHasNoSay() {
    hold("b", value(1), 1, 2, 3);
    net.site(1).knowsChecksums = false;
    assertEquals(counted(1, 2), count(RANGE));
    net.site(2).damaged.add(PARTITIONS.of(new Key("b")));
    assertEquals(uncounted("b"), count(RANGE));
  }

  @Test
  void aCountTrustsNoVoterWithoutALeaseOrWithAnotherMap() {
    net.site(1).mayVote = false;
    net.site(2).learn(2, VOTERS);
    assertEquals(NOTHING, count(RANGE));
  }

  @Test
  void whatIsWrittenAfterTheQuestionChangesNothing() {
    hold("b", value(1), 1, 2, 3);
    net.site(3).crash();
    net.site(1).isDiskSlow = true;
    ask(RANGE);
    net.run(100);
    hold("c", value(2), 1, 2);
    net.map(2, VOTERS);
    net.site(1).scans.removeFirst().run();
    net.run(100);
    assertEquals(Optional.of(counted(1, 2)), net.outcome(number));
  }

  @Test
  void aCountGoesOnBeyondItsTimeoutWhileAVoterMakesProgress() {
    IntStream.range(0, 60_000).forEach(i -> hold("b" + i, value(1), 1, 2));
    net.site(3).crash();
    net.site(1).isDiskSlow = true;
    ask(RANGE);
    for (int page = 0; page < 2; page++) {
      net.run(3_000);
      net.site(1).scans.removeFirst().run();
    }
    net.run(100);
    assertEquals(60_000, assertInstanceOf(Counted.class, net.outcome(number).orElseThrow()).keys());
  }

  @Test
  void aFrozenVoterDelaysACountOnlyBriefly() {
    hold("b", value(1), 1);
    net.site(3).pause(Duration.ofSeconds(10));
    ask(RANGE);
    net.run(400);
    assertEquals(Optional.of(uncounted("b")), net.outcome(number));
  }

  @Test
  void manyCountsAtOnceWaitForEachOther() {
    hold("b", value(1), 1, 2, 3);
    IntStream.range(0, 100).forEach(_ -> ask(RANGE));
    net.run(5_000);
    assertTrue(
        LongStream.rangeClosed(1, 100)
            .allMatch(each -> net.outcome(each).equals(Optional.of(counted(1, 2)))));
  }

  @Test
  void inVersion14AllPartitionsAreListed() {
    net.site(4).version = 14;
    assertEquals(NOTHING, count(RANGE));

    var question = new ListingMessage.Summarize(9, 1, List.of(0), new Key("a"), "z");
    List<Object> effects = new ArrayList<>();
    var asker = net.site(4).peer();
    net.site(1).boot().on(new Input.Heard<>(asker, question), new Now(0, 0), effects::add);
    assertEquals(List.of(new Effect.Send<>(asker, ListingMessage.Summaries.none(9))), effects);
  }

  private static Counted counted(long keys, long bytes) {
    return new Counted(keys, bytes, List.of(), List.of());
  }

  private static Counted uncounted(String key) {
    return new Counted(0, 0, List.of(PARTITIONS.of(new Key(key))), List.of());
  }

  private Counted count(CountedKeys keys) {
    ask(keys);
    net.run(5_000);
    Outcome outcome = net.outcome(number).orElseThrow();
    return assertInstanceOf(Counted.class, outcome);
  }

  private void ask(CountedKeys keys) {
    net.site(4).take(new Input.Asked<>(++number, new CountRequest(keys, 4_000)));
  }

  private void hold(String key, Register register, int... nodes) {
    Arrays.stream(nodes).forEach(node -> net.site(node).put(key, register));
  }
}
