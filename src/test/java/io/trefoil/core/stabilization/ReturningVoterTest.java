package io.trefoil.core.stabilization;

import static io.trefoil.core.stabilization.StabilizationNetwork.id;
import static io.trefoil.core.stabilization.StabilizationNetwork.ids;
import static io.trefoil.core.stabilization.StabilizationNetwork.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Fetch;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Node 3 returns after it has missed a write, which nodes 1 and 2 have as pending.
class ReturningVoterTest {

  private final StabilizationNetwork net = new StabilizationNetwork(7, 3);

  ReturningVoterTest() {
    for (int node = 1; node <= 3; node++) {
      net.site(node).start();
    }
    net.map(ReplicaSet.of(1, ids(1, 2, 3)));
    net.site(3).crash();
    for (int node = 1; node <= 2; node++) {
      net.site(node).put(0, "missed", value(1, 1, 10));
      net.site(node).pendingNanos.put(0, net.now().nanos());
    }
    net.run(Duration.ofSeconds(6));
  }

  private void returnAndWait() {
    net.site(3).start();
    net.run(Duration.ofSeconds(2));
  }

  @Test
  void onlyItsOwnReplicaAndOnePageAreRead() {
    returnAndWait();

    for (int node = 1; node <= 3; node++) {
      assertTrue(net.site(node).isFullyReplicated(0));
    }
    assertEquals(1, net.site(3).scans);
    assertEquals(1, net.site(1).scans + net.site(2).scans);
  }

  @Test
  void theOthersFetchNothingFromIt() {
    returnAndWait();

    assertEquals(
        List.of(id(3)),
        net.sent.stream()
            .filter(packet -> packet.message() instanceof Fetch)
            .map(packet -> packet.from().id())
            .toList());
  }

  @Test
  void theOthersCompareWithEachOtherAndSoClearTheKey() {
    returnAndWait();

    assertEquals(Map.of(), net.site(1).pendingNanos);
    assertEquals(Map.of(), net.site(2).pendingNanos);
  }

  @Test
  void theKeyStaysPendingWhileAnotherVoterIsAway() {
    net.site(2).crash();
    returnAndWait();
    net.sent.clear();
    net.run(Duration.ofMillis(1_500));

    assertFalse(net.site(1).pendingNanos.isEmpty());
    assertEquals(List.of(), net.sent, "the two that run do not compare again and again");
  }

  /// Node 3 has a record that is on its way to the disks of the others. If they said that they have
  /// it, node 3 would not repair it, and their crashes would leave one replica.
  @Test
  void aWriteThatIsNotDurableIsInNoAnswer() {
    net.site(3).put(0, "missed", value(1, 1, 10));
    net.site(3).put(0, "new", value(1, 2, 10));
    net.site(1).beginPut(0, "new", value(1, 2, 10));
    net.site(2).beginPut(0, "new", value(1, 2, 10));
    net.site(3).start();
    net.run(Duration.ofMillis(400));

    assertEquals(Map.of(), net.site(3).equal);
  }
}
