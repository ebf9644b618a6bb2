package io.trefoil.wire.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.trefoil.core.model.report.IntervalCounts;
import io.trefoil.core.model.report.NodeLoad;
import io.trefoil.core.model.report.ReportMessage.NodeReport;
import io.trefoil.core.model.report.TimelineEntry;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeReportCodecTest {

  private static final NodeLoad LOAD = new NodeLoad(1, 2, 3, 4, 5, 6, 7, 8);

  @Test
  void aNegativeLoadIsRejected() {
    var load = new NodeLoad(1, 2, -3, 4, 5, 6, 7, 8);
    var wire = NodeReportCodec.encode(new NodeReport(1, "", 0, 2, List.of(), List.of(), 0, load));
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
  void aLongMessageIsCutBetweenCharacters() {
    assertEquals("🌿".repeat(199) + "…", entry(1, "🌿".repeat(1_000)).message());
  }

  private static TimelineEntry entry(long millis, String message) {
    return new TimelineEntry(
        millis, "admin-command", TimelineEntry.Severity.INFO, message, Map.of());
  }

  private static void assertRejected(
      String release, List<IntervalCounts> intervals, List<TimelineEntry> entries) {
    var wire =
        NodeReportCodec.encode(new NodeReport(1, release, 0, 2, intervals, entries, 0, LOAD));
    assertThrows(UndecodableException.class, () -> NodeReportCodec.decode(wire));
  }
}
