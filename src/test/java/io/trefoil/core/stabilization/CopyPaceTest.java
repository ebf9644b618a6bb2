package io.trefoil.core.stabilization;

import static io.trefoil.core.stabilization.StabilizationNetwork.ids;
import static io.trefoil.core.stabilization.StabilizationNetwork.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Register;
import io.trefoil.core.pacing.WorkKind;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.core.stabilization.protocol.BucketSums;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Compare;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The pace of stabilization with and without clients.
@Tag("simulation")
@Tag("slow")
class CopyPaceTest {

  private static final ReplicaSet JOINING = ReplicaSet.of(1, ids(1)).moving(2, ids(1, 2));

  private final StabilizationNetwork net = new StabilizationNetwork(1, 2);

  @BeforeEach
  void useFullPagesAndASmallShare() {
    net.pageBytes = 256 << 10;
    net.sharePercent = 5;
  }

  /// A node that joins has no clients. Its source has.
  @ParameterizedTest
  @CsvSource({"true, false", "false, true"})
  void clientsOfSourceOrReceiverSlowCopyingDownUntilTheyLeave(boolean source, boolean receiver) {
    partitions(4_096, JOINING, 1, 10);
    start(source, receiver);
    int slow = received();
    assertTrue(slow > 50 && slow < 600, slow + " partitions in a second");
    assertEquals(4_096 - slow, backlog(2).get(WorkKind.MISSING));

    net.site(1).hasClients = false;
    net.site(2).hasClients = false;
    net.run(Duration.ofSeconds(3));
    assertEquals(4_096, received());
    assertEquals(0, backlog(2).get(WorkKind.MISSING));
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void missingReplicasComeFirstAndTheOthersGoOn(boolean hasClients) {
    ReplicaSet[] sets = new ReplicaSet[4_000];
    Arrays.fill(sets, 0, 2_000, ReplicaSet.of(1, ids(2)));
    Arrays.fill(sets, 2_000, 4_000, JOINING);
    net.map(sets);
    net.site(2).hasClients = hasClients;
    net.site(1).start();
    net.site(2).start();
    while (backlog(2).get(WorkKind.MISSING) > 500 && net.now().millis() < 60_000) {
      net.run(Duration.ofMillis(50));
    }

    long scrubbed = net.site(2).counted.keySet().stream().filter(each -> each < 2_000).count();
    assertTrue(scrubbed > 1 && scrubbed < 500, scrubbed + " beside 1,500 missing replicas");
  }

  /// Questions are repeated after 1.6 s at most. A pause for the whole wait would take 5 s.
  @Test
  void theWaitForASilentSourceIsNotPaidWithAPause() {
    partitions(20, JOINING, 1, 10);
    net.disturb(1);
    start(true, true);
    net.run(Duration.ofSeconds(20));
    net.repair();
    net.run(Duration.ofMillis(2_500));

    assertEquals(20, received());
  }

  /// Under load two replicas always differ a little. If each answer to a slow comparison made the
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

    var question = new Compare(99, 0, 1, 1, BucketSums.EMPTY, Ballot.ZERO, List.of());
    net.site(1).take(new Input.Heard<>(net.site(2).peer(), question));

    assertTrue(net.site(1).isFullyReplicated(0));
  }

  /// Node 1 erased all its surplus replicas in one commit, and the writes of clients waited for it.
  @ParameterizedTest
  @CsvSource({"4000, 10, 1", "1, 33000, 8", "1, 10, 32", "2, 1000000, 1"})
  void fewReplicasAreErasedAtOnce(int registers, int valueBytes, int atOnce) {
    eraseSurplus(100, registers, valueBytes, false);
    assertEquals(atOnce, net.site(1).dropped.size());
    net.run(Duration.ofSeconds(2));
    assertEquals(100, net.site(1).dropped.size());
  }

  /// An erasure takes about a millisecond.
  @Test
  void erasingTakesItsShareWhileThereAreClients() {
    eraseSurplus(1_000, 1, 300_000, true);
    assertEquals(50, perSecond(10, net.site(1).dropped::size), 5);
    assertEquals(1_000 - net.site(1).dropped.size(), backlog(1).get(WorkKind.ERASURE), 1.0);
  }

  /// The new map may need the replicas, although this node does not vote for them.
  @Test
  void anotherMapEndsThePermissionToErase() {
    eraseSurplus(100, 1, 33_000, false);
    net.site(1).tell(new Notice.MapAdopted(2));
    net.run(Duration.ofSeconds(2));
    assertEquals(8, net.site(1).dropped.size());
  }

  @Test
  void anAnswerThatAllowsNothingEndsThePermissionToErase() {
    eraseSurplus(100, 1, 33_000, false);
    net.site(1).allowToDrop(List.of());
    net.run(Duration.ofSeconds(2));
    assertEquals(8, net.site(1).dropped.size());
  }

  private void eraseSurplus(int count, int registers, int valueBytes, boolean hasClients) {
    partitions(count, ReplicaSet.of(1, ids(2)), registers, valueBytes);
    start(hasClients, false);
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
  private void start(boolean clientsAtFirst, boolean clientsAtSecond) {
    net.site(1).hasClients = clientsAtFirst;
    net.site(2).hasClients = clientsAtSecond;
    net.site(1).start();
    net.site(2).start();
    net.run(Duration.ofSeconds(1));
  }

  private double perSecond(int seconds, IntSupplier count) {
    int before = count.getAsInt();
    net.run(Duration.ofSeconds(seconds));
    return (count.getAsInt() - before) / (double) seconds;
  }

  private Map<WorkKind, Long> backlog(int node) {
    Map<WorkKind, Long> backlog = new EnumMap<>(WorkKind.class);
    net.site(node).machine.orElseThrow().backlog(backlog::put);
    return backlog;
  }

  private int received() {
    return net.site(2).disk.values().stream().mapToInt(replica -> replica.size()).sum();
  }
}
