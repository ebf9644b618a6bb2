package io.trefoil.core.stabilization;

import static io.trefoil.core.stabilization.StabilizationNetwork.ids;
import static io.trefoil.core.stabilization.StabilizationNetwork.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.core.stabilization.protocol.BucketSums;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Compare;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The pace of stabilization while clients wait. A second earns 10,000 credits, and a request 8.
@Tag("simulation")
class ClientPriorityTest {

  private static final ReplicaSet JOINING = ReplicaSet.of(1, ids(1)).moving(2, ids(1, 2));

  private final StabilizationNetwork net = new StabilizationNetwork(1, 2);

  @BeforeEach
  void useFullPages() {
    net.pageBytes = 256 << 10;
  }

  /// A comparison of empty copies costs its asker 20: a session and a reading.
  @ParameterizedTest
  @CsvSource({"0, 1000", "625, 1500"})
  void thePaceFollowsTheRequestsAndIsFullAfterThem(int requests, int comparisons) {
    partitions(4_096, ReplicaSet.of(1, ids(1, 2)), 0, 0);
    net.requestsPerSecond = requests;
    start(true, true);

    assertEquals(comparisons, perSecond(4, this::compares), comparisons / 10.0);
    net.site(1).areClientsWaiting = false;
    net.site(2).areClientsWaiting = false;
    net.run(Duration.ofSeconds(2));
    assertTrue(net.site(1).progress().isFullyReplicated());
  }

  /// Work began freely in these moments, and so took half of a busy node.
  @Test
  void momentsInWhichNoClientWaitsDoNotEndTheLimit() {
    partitions(4_096, ReplicaSet.of(1, ids(1)), 90, 10);
    start(true, false);
    int before = net.site(1).counted.size();
    for (int tenth = 0; tenth < 100; tenth++) {
      net.site(1).areClientsWaiting = tenth % 5 == 0;
      net.run(Duration.ofMillis(100));
    }

    assertEquals(100_000 / 110, net.site(1).counted.size() - before, 30);
  }

  /// With the limit, the node would read 91 of these partitions in a second.
  @Test
  void oneSlowRequestEachSecondHardlySlowsTheWorkDown() {
    partitions(4_096, ReplicaSet.of(1, ids(1)), 90, 10);
    net.site(1).start();
    for (int second = 0; second < 3; second++) {
      net.site(1).areClientsWaiting = true;
      net.run(Duration.ofMillis(30));
      net.site(1).areClientsWaiting = false;
      net.run(Duration.ofMillis(970));
    }

    assertEquals(4_096, net.site(1).counted.size());
  }

  /// Each copy of node 2 lacks one of 3,000 keys. Its source pays 3,020 to sum up its own copy,
  /// about 470 for the page of one bucket, and about 980 for the keys that it skips.
  @Test
  void aSourcePaysLessForTheKeysThatItSkipsThanForThoseThatItReads() {
    partitions(60, JOINING, 3_000, 10);
    net.site(1).disk.forEach((number, copy) -> net.site(2).disk.put(number, new TreeMap<>(copy)));
    net.site(2).disk.values().forEach(copy -> copy.remove(new Key("k0")));
    start(true, false);

    assertEquals(10_000 / 4_470.0, perSecond(20, this::received), 0.2);
  }

  /// Else a slow comparison would be overtaken by repairs of single keys, which cost more.
  @Test
  void theRegistersKnowWhichComparisonsAreLeft() {
    partitions(300, JOINING, 100, 10);
    start(true, true);
    assertTrue(net.site(1).isUnfinished.test(299));

    net.map(Collections.nCopies(300, ReplicaSet.of(3, ids(1, 2))).toArray(ReplicaSet[]::new));
    net.run(Duration.ofSeconds(60));
    assertFalse(net.site(1).isUnfinished.test(299));
  }

  /// With a fixed number of partitions a second, a node with many keys did nothing but read.
  @ParameterizedTest
  @CsvSource({"500, 500", "2500, 100"})
  void asManyRegistersAreReadInLargePartitionsAsInSmallOnes(int registers, int partitions) {
    partitions(partitions, ReplicaSet.of(1, ids(1)), registers, 10);
    start(true, false);

    assertEquals(9_500, perSecond(20, () -> registers * net.site(1).counted.size()), 1_000);
  }

  /// A node that joins has no clients. Its source has.
  @ParameterizedTest
  @CsvSource({"true, false, 950", "false, true, 1150"})
  void bothTheSourceAndTheReceiverSlowCopyingDown(boolean source, boolean receiver, int copied) {
    partitions(300, JOINING, 100, 10);
    start(source, receiver);

    assertEquals(copied, perSecond(20, this::received), 100);
  }

  @Test
  void largeValuesAreCopiedWithAboutTenMegabytesEachSecond() {
    partitions(150, JOINING, 10, 256 << 10);
    start(true, true);

    assertEquals(42, perSecond(20, this::received), 5);
  }

  /// Each of these partitions costs the credit of five seconds.
  @Test
  void noQuestionWaitsForClientsMuchLongerThanFiveSeconds() {
    partitions(32, JOINING, 20, 10 << 20);
    start(true, false);
    net.run(Duration.ofSeconds(3));
    assertTrue(net.site(1).counted.size() <= 8, "the source sums up few copies at first");
    net.run(Duration.ofSeconds(3));

    assertEquals(32, net.site(1).counted.size());
  }

  /// Questions that have waited for long are answered without credit.
  @Test
  void aSourceThatIsAskedTooMuchStillCopiesWhatItLacks() {
    ReplicaSet[] sets = new ReplicaSet[1_000];
    Arrays.fill(sets, 0, 200, JOINING);
    Arrays.fill(sets, 200, 1_000, ReplicaSet.of(1, ids(2)).moving(2, ids(2, 1)));
    partitions(200, JOINING, 20, 10 << 20);
    net.map(sets);
    for (int partition = 200; partition < 1_000; partition++) {
      net.site(2).put(partition, "k", value(1, 1, 10));
    }
    start(true, false);
    net.run(Duration.ofSeconds(9));

    assertEquals(1_000, net.site(1).disk.size());
  }

  /// Under load two copies always differ a little. If each answer to a slow comparison made the
  /// source compare too, the two nodes would never stop.
  @Test
  void aDifferenceSoonAfterASlowComparisonStartsNoOtherOne() {
    partitions(1, ReplicaSet.of(1, ids(1, 2)), 0, 0);
    net.disturb(1);
    start(false, false);
    net.run(Duration.ofSeconds(7));
    net.repair();
    net.run(Duration.ofSeconds(8));
    assertTrue(net.site(1).isFullyReplicated(0));
    net.site(1).put(0, "new", value(1, 1, 10));

    var question = new Compare(99, 0, 1, 1, BucketSums.EMPTY, Ballot.ZERO);
    net.site(1).take(new Input.Heard<>(net.site(2).peer(), question));

    assertTrue(net.site(1).isFullyReplicated(0));
  }

  /// Node 1 erased all its surplus copies in one commit, and the writes of clients waited for it.
  @ParameterizedTest
  @CsvSource({"2000, 10, 1", "100, 10, 8", "1, 10, 31", "2, 1000000, 2"})
  void fewCopiesAreErasedAtOnce(int registers, int valueBytes, int atOnce) {
    eraseSurplus(100, registers, valueBytes, false);
    assertEquals(atOnce, net.site(1).dropped.size());
    net.run(Duration.ofSeconds(2));
    assertEquals(100, net.site(1).dropped.size());
  }

  @Test
  void erasingIsAsSlowAsReadingWhileClientsWait() {
    eraseSurplus(300, 490, 10, true);
    assertEquals(20, perSecond(10, net.site(1).dropped::size), 1);
  }

  /// The new map may need the copies, although this node does not vote for them.
  @Test
  void anotherMapEndsThePermissionToErase() {
    eraseSurplus(100, 100, 10, false);
    net.site(1).tell(new Notice.MapAdopted(2));
    net.run(Duration.ofSeconds(2));
    assertEquals(8, net.site(1).dropped.size());
  }

  @Test
  void anAnswerThatAllowsNothingEndsThePermissionToErase() {
    eraseSurplus(100, 100, 10, false);
    net.site(1).allowToDrop(List.of());
    net.run(Duration.ofSeconds(2));
    assertEquals(8, net.site(1).dropped.size());
  }

  private void eraseSurplus(int count, int registers, int valueBytes, boolean areClientsWaiting) {
    partitions(count, ReplicaSet.of(1, ids(2)), registers, valueBytes);
    start(areClientsWaiting, false);
    net.site(1).allowToDrop(IntStream.range(0, count).boxed().toList());
  }

  /// Node 1 holds the registers.
  private void partitions(int count, ReplicaSet voters, int registers, int valueBytes) {
    net.map(Collections.nCopies(count, voters).toArray(ReplicaSet[]::new));
    Register register = value(1, 1, valueBytes);
    for (int partition = 0; partition < count; partition++) {
      for (int key = 0; key < registers; key++) {
        net.site(1).put(partition, "k" + key, register);
      }
    }
  }

  /// Starts both nodes, and lets a second pass.
  private void start(boolean waitAtFirst, boolean waitAtSecond) {
    net.site(1).areClientsWaiting = waitAtFirst;
    net.site(2).areClientsWaiting = waitAtSecond;
    net.site(1).start();
    net.site(2).start();
    net.run(Duration.ofSeconds(1));
  }

  private double perSecond(int seconds, IntSupplier count) {
    int before = count.getAsInt();
    net.run(Duration.ofSeconds(seconds));
    return (count.getAsInt() - before) / (double) seconds;
  }

  private int compares() {
    return (int)
        net.sent.stream().filter(sent -> sent.message() instanceof Compare).distinct().count();
  }

  private int received() {
    return net.site(2).disk.values().stream().mapToInt(copy -> copy.size()).sum();
  }
}
