package io.trefoil.core.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.clock.ClockReading;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.protocol.MapMessage;
import io.trefoil.core.map.protocol.MapMessage.StoreProgress;
import io.trefoil.core.map.protocol.MapWrite.Remembered;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.NodeId;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// The filter of a node in its third run. It hears all packets at the time 100.
class PacketFilterTest {

  private static final long CLUSTER = 7;
  private static final long RUN = 3;
  private static final NodeId SELF = new NodeId(-1);
  private static final NodeId PEER = new NodeId(-2);
  private static final Message PULL = new Message.OfMap(new MapMessage.Pull(1, 1));

  private PacketFilter filter = new PacketFilter(CLUSTER, SELF, RUN, List.of(), Rule.ALL);

  @Test
  void anEarlierRunIsRefusedUntilItShowsALaterTime() {
    assertTrue(takes(PEER, 5, RUN, 90));
    assertFalse(takes(PEER, 4, 0, 0));
    assertFalse(takes(PEER, 4, RUN, 100));
    assertFalse(takes(PEER, 4, RUN - 1, 101));

    assertTrue(takes(PEER, 4, RUN, 101));
    assertTrue(takes(PEER, 5, RUN, 101));
    assertTrue(takes(PEER, 4, 0, 0));
    assertFalse(takes(PEER, 3, 0, 0));
  }

  @Test
  void aRunThatHasNotHeardThisNodeEndsNoOther() {
    assertTrue(takes(PEER, 5, 0, 0));
    assertTrue(takes(PEER, 4, 0, 0));
  }

  @Test
  void theRunsOnDiskCountWhileTheirNodesAreAway() {
    var store = new Remembered(PEER, new Address("peer", 7400), new StoreProgress(1, 5, 0, 0));
    filter = new PacketFilter(CLUSTER, SELF, RUN, List.of(store), Rule.ALL);
    assertFalse(takes(PEER, 4, RUN - 1, 101));
    assertTrue(takes(PEER, 5, 0, 0));
  }

  @Test
  void theNumberOfSendersIsBounded() {
    takes(PEER, 5, RUN, 90);
    LongStream.rangeClosed(1, PacketFilter.MAX_SENDERS)
        .forEach(id -> takes(new NodeId(id), 1, RUN, 90));
    assertTrue(takes(PEER, 4, 0, 0));
  }

  @Test
  void onlyMembershipGetsPacketsForOtherNodesOfItsCluster() {
    assertEquals("", reason(CLUSTER, NodeId.NONE, PULL));
    assertEquals("wrong-target", reason(CLUSTER, PEER, PULL));
    assertEquals("", reason(CLUSTER, PEER, PacketFilter.CHALLENGE));
    assertEquals("foreign-cluster", reason(CLUSTER + 1, SELF, PacketFilter.CHALLENGE));
  }

  private String reason(long cluster, NodeId to, Message message) {
    var packet =
        new Envelope(cluster, PEER, 1, to, 1, HybridTimestamp.ZERO, ClockReading.NONE, message);
    return filter.rejection(packet, new Now(100, 100)).orElse("");
  }

  private boolean takes(NodeId from, long run, long echoRun, long echoNanos) {
    var clocks = new ClockReading(0, 0, echoRun, echoNanos);
    var packet = new Envelope(CLUSTER, from, run, SELF, 1, HybridTimestamp.ZERO, clocks, PULL);
    return filter.rejection(packet, new Now(100, 100)).isEmpty();
  }
}
