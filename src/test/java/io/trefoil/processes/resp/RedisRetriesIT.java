package io.trefoil.processes.resp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.Programs;
import io.trefoil.processes.cluster.RunningCluster;
import io.trefoil.resp.RawResp;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// The real redis-py, with its default retries. The rate limit keeps its pipelines waiting, so that
/// each fault comes in the middle of one.
@Timeout(600)
class RedisRetriesIT {

  @Test
  void redisPyCountsOnceThroughAStopAndAMissingQuorum(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws Exception {
    Path python = Programs.onPath("python-with-redis");
    try (var cluster =
        RunningCluster.start(3, folder, "trefoil.limits.operations-per-second=200")) {
      Process client = count(python, cluster, "stop/", 1, 2);
      cluster.stop(1);
      assertCountedOnce(client);

      client = count(python, cluster, "quorum/", 2);
      cluster.stop(3);
      assertCountedOnce(client);
    }
  }

  /// Starts a client, and waits until its pipeline has begun to count.
  private static Process count(Path python, RunningCluster cluster, String prefix, int... nodes)
      throws IOException {
    List<String> command =
        new ArrayList<>(List.of("" + python, "src/test/resources/counting.py", prefix, "8000"));
    for (int node : nodes) {
      command.add(Integer.toString(cluster.respPort(node)));
    }
    Process client = new ProcessBuilder(command).redirectErrorStream(true).start();
    try (var other = new RawResp(cluster.respPort(3))) {
      await()
          .until(
              () ->
                  !client.isAlive()
                      || other.ask("EXISTS " + prefix + "100 " + prefix + "200").matches(":[12]"));
    }
    return client;
  }

  /// A pipeline that was sent again has replies of 2, or has failed as a whole.
  private static void assertCountedOnce(Process client) throws Exception {
    String output = new String(client.getInputStream().readAllBytes(), UTF_8).strip();
    assertEquals(0, client.waitFor(), output);
    assertTrue(output.matches("1=\\d+ error=\\d+|error=\\d+ 1=\\d+"), output);
  }
}
