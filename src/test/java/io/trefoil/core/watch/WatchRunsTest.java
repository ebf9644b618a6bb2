package io.trefoil.core.watch;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.simulation.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The watch machines alone, in many short [WatchRun]s. `-Dtrefoil.seeds=20000` makes more of them.
@Tag("simulation")
class WatchRunsTest {

  @Test
  void watchersMissNothingWhileInterestsComeAndGo() {
    int resumed = 0;
    for (long seed : Seeds.some(100).toArray()) {
      var run = new WatchRun(seed);
      assertDoesNotThrow(run::run, "seed " + seed);
      resumed += run.resumed;
    }
    assertTrue(resumed > 100, "most watchers resume, and do not list their keys again");
  }
}
