package io.trefoil.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.cli.TestConsole;
import io.trefoil.processes.cluster.CheckingClients;
import io.trefoil.processes.cluster.ClusterObserver;
import io.trefoil.processes.cluster.Retrying;
import io.trefoil.processes.cluster.RunningCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// With packaged processes: two of five nodes are killed at once. With three replicas keys wait.
/// With five no request fails. Node ids are random, so the two have other roles in each run.
class FiveReplicasIT {

  private static final List<Integer> ALL = List.of(1, 2, 3, 4, 5);
  private static final List<Integer> KILLED = List.of(4, 5);

  private final TestConsole console = new TestConsole();

  @Test
  void twoDeathsStopKeysOnlyUntilFiveReplicasAreRequested(@TempDir Path folder) throws IOException {
    // Nothing is evicted, so only the replicas that were there can answer.
    try (var cluster =
            RunningCluster.start(
                5,
                folder,
                "trefoil.cluster.partitions=64",
                "trefoil.eviction-delay=1h",
                "trefoil.lease=60s");
        var clients = CheckingClients.withoutRepetition(25, cluster.endpoints(1, 2, 3))) {
      var observer = new ClusterObserver(cluster::endpoints);
      String first = "--endpoint=" + cluster.endpoints(1);
      observer.awaitStable(ALL);
      clients.fill();

      cluster.kill(KILLED);
      Awaitility.await()
          .until(
              () ->
                  console.run("cluster", first) == 0
                      && console.out().contains("of the keys wait for node-4 and node-5 until"));
      assertTrue(console.out().contains("decommission node-4 node-5 --lost"), console.out());
      for (int node : KILLED) {
        cluster.restart(node);
      }
      observer.awaitStable(ALL);

      clients.start();
      Awaitility.await().until(() -> console.run("replication", "5", first) == 0);
      Awaitility.await().until(() -> observer.view(1).path("replication").asInt() == 5);
      observer.awaitStable(ALL);
      assertTrue(cluster.log(1).contains("is 3, but the cluster keeps 5 replicas"));

      cluster.kill(KILLED);
      clients.awaitProgress();
      Awaitility.await()
          .until(
              () ->
                  observer.member(1, "node-5").orElseThrow().path("state").asText().equals("dead"));
      clients.awaitProgress();
      assertEquals(List.of(), clients.stop());
      assertEquals(List.of(), clients.readAllThrough(cluster.endpoints(2)));
      assertEquals(0, Retrying.run(console, "list", first), console.err());
      assertEquals(clients.values(), console.out().lines().count());
      assertEquals(
          0,
          Retrying.run(console, "backup", folder.resolve("backup").toString(), first),
          console.err());
    }
  }
}
