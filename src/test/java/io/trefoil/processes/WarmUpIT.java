package io.trefoil.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.restassured.RestAssured;
import io.trefoil.processes.cluster.RunningCluster;
import java.io.IOException;
import java.nio.file.Path;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A packaged node that restarts with a slow start, which `trefoil local` otherwise switches off.
@Timeout(900)
class WarmUpIT {
  @Test
  void aWarmUpUsesBothPortsAndLeavesNoTrace(@TempDir Path folder) throws IOException {
    try (var cluster =
        RunningCluster.start(3, folder, "trefoil.slow-start=15s", "trefoil.operations-log=true")) {
      cluster.kill(1);
      cluster.restart(1);
      Awaitility.await()
          .ignoreExceptions()
          .until(() -> page(cluster, 1, "/q/health/ready").contains("The node is ready"));

      assertFalse(cluster.log(1).contains("goes on without port"), cluster.log(1));
      for (int node = 1; node <= 3; node++) {
        assertFalse(cluster.log(node).contains("role="), cluster.log(node));
        assertFalse(page(cluster, node, "/v1/kv?prefix=").contains("warm-up"));
        String metrics = page(cluster, node, "/q/metrics");
        assertFalse(page(cluster, node, "/v1/cluster").matches("(?s).*\"keys\":[1-9].*"));
        assertEquals(0, sum(metrics, "trefoil_operations_seconds_count"));
        assertTrue(sum(metrics, "trefoil_storage_commit_writes_sum") > 0);
      }
    }
  }

  private static String page(RunningCluster cluster, int node, String path) {
    return RestAssured.get(cluster.endpoints(node) + path).asString();
  }

  private static double sum(String metrics, String name) {
    return metrics
        .lines()
        .filter(line -> line.startsWith(name + " ") || line.startsWith(name + "{"))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .sum();
  }
}
