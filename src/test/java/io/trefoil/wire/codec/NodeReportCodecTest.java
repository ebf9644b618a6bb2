package io.trefoil.wire.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.report.BlockedPeer;
import io.trefoil.core.model.report.BlockedPeer.IpProtocol;
import io.trefoil.core.model.report.IntervalCounts;
import io.trefoil.core.model.report.NodeLoad;
import io.trefoil.core.model.report.ReportMessage.NodeReport;
import io.trefoil.core.model.report.ReportMessage.PathReply;
import io.trefoil.core.model.report.TimelineEntry;
import io.trefoil.core.node.Message;
import io.trefoil.wire.packet.EncodedMessage;
import io.trefoil.wire.packet.PacketCodec;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class NodeReportCodecTest {

  private static final NodeLoad LOAD = new NodeLoad(1, 2, 3, 4, 5, 6, 7, 8);

  @Test
  void aNegativeLoadIsRejected() {
    var load = new NodeLoad(1, 2, -3, 4, 5, 6, 7, 8);
    var wire =
        NodeReportCodec.encode(
            new NodeReport(
                1,
                "",
                0,
                2,
                List.of(),
                List.of(),
                0,
                load,
                List.of(),
                false,
                false,
                Optional.of(7),
                Optional.empty()));
    assertThrows(UndecodableException.class, () -> NodeReportCodec.decode(wire));
  }

  @Test
  void reportsBeyondTheLimitsAreRejected() {
    var counts = new IntervalCounts(1, 1, 0, 0, List.of(1));
    var wide = Collections.nCopies(IntervalCounts.BUCKETS + 1, 1);
    assertRejected("x".repeat(65), List.of(), List.of());
    assertRejected("", Collections.nCopies(IntervalCounts.KEPT + 1, counts), List.of());
    assertRejected("", List.of(new IntervalCounts(1, 1, 0, 0, wide)), List.of());
    assertRejected("", List.of(new IntervalCounts(1, -1, 0, 0, List.of())), List.of());
    assertRejected("", List.of(), Collections.nCopies(NodeReport.MAX_ENTRIES + 1, entry(1, "")));
    assertRejected("", List.of(), List.of(entry(Long.MAX_VALUE, "")));
  }

  @Test
  void theLongestShortReportFitsIntoADatagram() {
    var blocked =
        Collections.nCopies(
            BlockedPeer.MAX_REPORTED, new BlockedPeer(new NodeId(-1), IpProtocol.TCP));
    int most = Integer.MAX_VALUE;
    var load = new NodeLoad(most, most, most, most, most, most, Long.MAX_VALUE, Long.MAX_VALUE);
    var report =
        new NodeReport(
            -1,
            "x".repeat(64),
            Long.MIN_VALUE,
            -1,
            List.of(),
            List.of(),
            -1,
            load,
            blocked,
            true,
            true,
            Optional.of(7),
            Optional.empty());

    int bytes = EncodedMessage.of(new Message.OfReport(report)).bytes();

    assertTrue(bytes + PacketCodec.OVERHEAD_BYTES <= WireLimits.DATAGRAM_BYTES, bytes + " bytes");
  }

  @Test
  void aReplyWithoutAnAgeDiffersFromOneWithTheAgeZero() throws UndecodableException {
    for (var age : List.of(OptionalLong.empty(), OptionalLong.of(0))) {
      var reply = new PathReply(1, age);
      assertEquals(reply, NodeReportCodec.decode(NodeReportCodec.encode(reply)));
    }
  }

  @Test
  void aLongMessageIsCutBetweenCharacters() {
    assertEquals("🌿".repeat(255) + "…", entry(1, "🌿".repeat(1_000)).message());
  }

  private static TimelineEntry entry(long millis, String message) {
    return new TimelineEntry(
        millis, "admin-command", TimelineEntry.Severity.INFO, message, Map.of());
  }

  private static void assertRejected(
      String release, List<IntervalCounts> intervals, List<TimelineEntry> entries) {
    var wire =
        NodeReportCodec.encode(
            new NodeReport(
                1,
                release,
                0,
                2,
                intervals,
                entries,
                0,
                LOAD,
                List.of(),
                false,
                false,
                Optional.of(7),
                Optional.empty()));
    assertThrows(UndecodableException.class, () -> NodeReportCodec.decode(wire));
  }
}
