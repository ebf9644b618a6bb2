package io.trefoil.simulation.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// One of many nodes dies, in a cluster of a size that suits a build. The full size takes a minute
/// or two: `-Dtrefoil.nodes=100 -Dtrefoil.keys=10000 -Dtrefoil.partitions=8192`. `-Dtrefoil.seed`
/// selects another run.
@Tag("simulation")
@Tag("slow")
class StoreTrialTest {

  private static final long SEED = Long.getLong("trefoil.seed", 1);
  private static final int NODES = Integer.getInteger("trefoil.nodes", 12);
  private static final int KEYS = Integer.getInteger("trefoil.keys", 1_200);
  private static final int PARTITIONS = Integer.getInteger("trefoil.partitions", 1_024);

  /// The places of the virtual nodes alone cause a tenth. Keys are placed at random, and one of a
  /// hundred nodes has three standard deviations more than its share.
  private static final double PEAK_TO_MEAN = 1.10 + 3 / Math.sqrt(3.0 * KEYS / NODES);

  @Test
  void manyNodesShareTheKeysEvenlyAndReplaceTheReplicasOfOneThatDied() {
    StoreRow row = StoreTrial.run(SEED, NODES, KEYS, PARTITIONS);
    assertTrue(row.whole().orElseThrow().compareTo(Duration.ofSeconds(60)) < 0, row::toString);
    assertEquals(0, row.notDone(), row::toString);
    assertTrue(row.peakToMean() > 1 && row.peakToMean() <= PEAK_TO_MEAN, row::toString);
    assertTrue(row.repaired().orElseThrow().compareTo(Duration.ofSeconds(90)) < 0, row::toString);
    assertEquals(0, row.wrongReplicas(), row::toString);
    assertEquals(0, row.surplusReplicas(), row::toString);
  }
}
