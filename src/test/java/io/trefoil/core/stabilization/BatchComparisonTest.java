package io.trefoil.core.stabilization;

import static io.trefoil.core.stabilization.StabilizationNetwork.ids;
import static io.trefoil.core.stabilization.StabilizationNetwork.tombstone;
import static io.trefoil.core.stabilization.StabilizationNetwork.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Input;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.core.stabilization.protocol.BucketSums;
import io.trefoil.core.stabilization.protocol.StabilizationMessage;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Compare;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.CompareMany;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.ComparedMany;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Fingerprint;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Replicas that wait for a session are compared many at a time.
class BatchComparisonTest {

  private static final int PARTITIONS = 1_024;
  private static final int LAST = PARTITIONS - 1;
  private static final ReplicaSet FOUNDED = ReplicaSet.of(1, ids(1, 2, 3));
  private static final ReplicaSet NEXT = ReplicaSet.of(2, ids(1, 2, 3));

  private final StabilizationNetwork net = new StabilizationNetwork(7, 3);

  BatchComparisonTest() {
    net.sessions = 4;
    for (int node = 1; node <= 3; node++) {
      net.site(node).start();
    }
    net.map(all(FOUNDED));
  }

  @Test
  void equalReplicasNeedNoSessionOfTheirOwn() {
    net.map(all(NEXT));
    net.run(Duration.ofSeconds(1));

    assertAllAreFullyReplicated();
    assertTrue(sent(Compare.class).size() < PARTITIONS / 2, sent(Compare.class).size() + " sent");
  }

  @Test
  void aReplicaThatLacksAKeyStillFetchesIt() {
    net.site(1).put(LAST, "missed", value(1, 1, 10));
    net.site(2).put(LAST, "missed", value(1, 1, 10));
    net.map(all(NEXT));
    net.run(Duration.ofSeconds(2));

    assertAllAreFullyReplicated();
    assertEquals(net.site(1).held(LAST), net.site(3).held(LAST));
  }

  @Test
  void aReplicaWithALowerFloorStillTakesOverTheHigherOne() {
    Ballot floor = tombstone(1, 5).accepted();
    net.site(1).floors.put(LAST, floor);
    net.map(all(NEXT));
    net.run(Duration.ofSeconds(2));

    assertEquals(floor, net.site(3).floor(LAST));
  }

  @Test
  void aSourceCallsNothingEqualThatItCannotVouchFor() {
    net.site(1).damage(1);
    net.site(1).beginPut(2, "undurable", value(1, 1, 10));

    assertEquals(List.of(0), equalAtFirst(1));
    assertEquals(List.of(), equalAtFirst(2), "in another epoch");
    net.site(1).mayVote = false;
    assertEquals(List.of(), equalAtFirst(1), "without a lease");
  }

  /// The source may have accepted more writes in the old epoch after its answer.
  @Test
  void anAnswerFromAnEarlierEpochCountsForNothing() {
    net.disturb(1);
    net.site(3).learn(all(NEXT));
    long number = sent(CompareMany.class).get(1).number();
    net.site(3).learn(all(ReplicaSet.of(3, ids(1, 2, 3))));

    var answer = new ComparedMany(number, 1, List.of(LAST));
    net.site(3).take(new Input.Heard<>(net.site(1).peer(), answer));

    assertFalse(net.site(3).isComplete(LAST));
    assertTrue(net.site(3).progress().behind().contains(LAST));
    net.repair();
    net.map(all(ReplicaSet.of(3, ids(1, 2, 3))));
    net.run(Duration.ofSeconds(5));
    assertAllAreFullyReplicated();
  }

  /// Node 1's answer to a batch that names three empty replicas.
  private List<Integer> equalAtFirst(long epoch) {
    long empty = BucketSums.EMPTY.fingerprint(Ballot.ZERO);
    var replicas = IntStream.range(0, 3).mapToObj(p -> new Fingerprint(p, epoch, empty)).toList();
    net.site(1).take(new Input.Heard<>(net.site(2).peer(), new CompareMany(9, 1, replicas)));
    return sent(ComparedMany.class).getLast().equal();
  }

  private void assertAllAreFullyReplicated() {
    for (int node = 1; node <= 3; node++) {
      assertTrue(net.site(node).progress().isFullyReplicated(), "node " + node);
    }
  }

  private <M extends StabilizationMessage> List<M> sent(Class<M> type) {
    return net.sent.stream()
        .map(packet -> packet.message())
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }

  private static ReplicaSet[] all(ReplicaSet voters) {
    return Collections.nCopies(PARTITIONS, voters).toArray(ReplicaSet[]::new);
  }
}
