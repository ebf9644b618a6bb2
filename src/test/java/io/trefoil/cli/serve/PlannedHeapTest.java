package io.trefoil.cli.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.runtime.settings.MemoryPlan;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlannedHeapTest {

  private static final MemoryPlan PLAN = MemoryPlan.of(512 << 20, false, false);

  @Test
  void aProcessRestartsOnlyOnce() {
    assertFalse(PlannedHeap.hasSize(List.of("-Xss1m", "-Dname=-Xmx1g")));
    assertTrue(PlannedHeap.hasSize(PlannedHeap.javaOptions(PLAN, List.of())));
  }

  /// Java would refuse a second collector.
  @Test
  void whatTheUserHasChosenStays() {
    var given =
        List.of(
            "-XX:+UseZGC",
            "-XX:-UseTransparentHugePages",
            "MaxDirectMemorySize=1g",
            "-XX:TrimNativeHeapInterval=0");
    assertEquals(List.of("-Xmx201326592", "-Xms201326592"), PlannedHeap.javaOptions(PLAN, given));
    assertTrue(PlannedHeap.hasSize(List.of("-XX:MaxRAMPercentage=40")));
  }
}
