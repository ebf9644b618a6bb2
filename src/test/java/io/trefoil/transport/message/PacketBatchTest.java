package io.trefoil.transport.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.clock.ClockReading;
import io.trefoil.core.map.protocol.MapMessage;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Message;
import io.trefoil.wire.packet.PacketEncryptor;
import org.junit.jupiter.api.Test;

class PacketBatchTest {

  /// The packet has the header of its last message, which would hide the version of the others.
  @Test
  void messagesOfDifferentVersionsShareNoPacket() {
    var batch = new PacketBatch(message(ClusterVersion.NEWEST));

    assertTrue(batch.isFor(message(ClusterVersion.NEWEST)));
    assertFalse(batch.isFor(message(ClusterVersion.OLDEST)));
    assertEquals(ClusterVersion.NEWEST, batch.datagram(PacketEncryptor.NONE)[2]);
  }

  private static OutgoingMessage message(int version) {
    var pull = new Message.OfMap(MapMessage.Pull.tell(1));
    return OutgoingMessage.of(
        new Envelope(
            version,
            3,
            new NodeId(1),
            1,
            0,
            new NodeId(2),
            1,
            HybridTimestamp.ZERO,
            ClockReading.NONE,
            pull));
  }
}
