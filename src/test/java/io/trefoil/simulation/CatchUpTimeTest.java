package io.trefoil.simulation;

import io.trefoil.core.model.Key;
import io.trefoil.core.operation.Condition;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A voter misses many writes. When it is back, the cluster is soon stable again.
class CatchUpTimeTest {

  private static final Duration SOON = Duration.ofSeconds(15);
  private static final int KEYS = 4_000;

  private final Cluster cluster = Cluster.ready(WorldSettings.of(1, 3));

  /// It compares its copies, but the keys are still pending at the two others.
  @Test
  void afterACrash() {
    missWrites(new Fault.Crash(2), new Fault.Restart(2));
  }

  /// It compares nothing. Only repairs bring it the keys.
  @Test
  void afterASplit() {
    missWrites(new Fault.Split(List.of(List.of(2))), new Fault.Reconnect());
  }

  private void missWrites(Fault away, Fault back) {
    awaitStable();
    cluster.world.apply(away);
    for (int key = 0; key < KEYS; key++) {
      var put = Cluster.put(new Key("key-" + key), "value", new Condition.Always());
      cluster.begin(key % 2, put, new ArrayList<>());
      cluster.run(Duration.ofMillis(2));
    }
    cluster.run(Duration.ofSeconds(5));
    cluster.world.apply(back);
    awaitStable();
    cluster.assertClean();
  }

  private void awaitStable() {
    cluster.await(SOON, "it is stable", () -> DataLossGuard.isStable(cluster.world));
  }
}
