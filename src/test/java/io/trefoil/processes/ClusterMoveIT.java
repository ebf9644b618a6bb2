package io.trefoil.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.WaitLimit;
import io.trefoil.cli.TestConsole;
import io.trefoil.client.LiveMap;
import io.trefoil.client.Operation;
import io.trefoil.client.Outcome;
import io.trefoil.client.Trefoil;
import io.trefoil.processes.cluster.Packaged;
import io.trefoil.processes.cluster.SingleNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A running application goes on when its lost cluster is restored at the same address.
class ClusterMoveIT {

  @TempDir private Path folder;

  private final TestConsole captured = new TestConsole();
  private final List<String> settings = new ArrayList<>();

  @Test
  void aLiveMapAndCallsMoveToTheRestoredClusterWhenItIsOpened() throws Exception {
    String saved = folder.resolve("saved").toString();
    try (var node = new SingleNode(folder, this::start);
        Trefoil store =
            Trefoil.builder().endpoints(node.endpoint()).timeout(WaitLimit.MAX_WAIT).build()) {
      node.awaitReady();
      store.put("settings/a", "saved");
      assertEquals(0, captured.run("backup", saved, "-e", node.endpoint()), captured.err());
      store.put("settings/a", "lost");
      LiveMap<String> map = store.liveMap("settings/", String.class);

      node.process().destroyForcibly().waitFor();
      await(() -> !map.isCurrent());
      Files.move(folder.resolve("data"), folder.resolve("lost"));
      settings.add("-Dtrefoil.cluster.await-restore=true");
      node.startAgain();
      assertEquals(
          0, captured.run("await-stable", "--wait=600", "-e", node.endpoint()), captured.err());

      await(
          () ->
              store.withTimeout(Duration.ofSeconds(1)).run(Operation.get("settings/a"))
                      instanceof Outcome.Failed<?> failed
                  && failed.problem().name().equals("wrong-cluster"));
      assertEquals(Map.of("settings/a", "lost"), map);
      assertFalse(map.isCurrent());

      assertEquals(
          0, captured.run("restore", saved, "--open", "-e", node.endpoint()), captured.err());

      await(map::isCurrent);
      assertEquals(Map.of("settings/a", "saved"), map);
      store.put("settings/b", "new");
      await(() -> map.containsKey("settings/b"));
      assertTrue(store.get("settings/a").isPresent());
    }
  }

  /// The clusters in between have another address, so that the client cannot meet them.
  @Test
  void aClientFollowsOverRecoveriesThatItHasMissed() throws Exception {
    try (var node = new SingleNode(folder, this::start);
        Trefoil store =
            Trefoil.builder().endpoints(node.endpoint()).timeout(WaitLimit.MAX_WAIT).build()) {
      node.awaitReady();
      store.put("key", "saved");
      String saved = folder.resolve("of first").toString();
      assertEquals(0, captured.run("backup", saved, "-e", node.endpoint()), captured.err());
      node.process().destroyForcibly().waitFor();
      Files.move(folder.resolve("data"), folder.resolve("lost"));
      settings.add("-Dtrefoil.cluster.await-restore=true");

      for (String name : List.of("second", "third")) {
        try (var between =
            new SingleNode(Files.createDirectory(folder.resolve(name)), this::start)) {
          recover(saved, between);
          saved = folder.resolve("of " + name).toString();
          assertEquals(0, captured.run("backup", saved, "-e", between.endpoint()), captured.err());
        }
      }
      node.startAgain();
      recover(saved, node);

      assertEquals("saved", store.get("key").orElseThrow().text());
    }
  }

  private void recover(String saved, SingleNode node) {
    String at = node.endpoint();
    assertEquals(0, captured.run("await-stable", "--wait=600", "-e", at), captured.err());
    assertEquals(0, captured.run("restore", saved, "--open", "-e", at), captured.err());
  }

  private Process start(List<String> arguments) throws IOException {
    List<String> all = new ArrayList<>(arguments);
    all.addAll(settings);
    return Packaged.start(folder.resolve("out"), folder.resolve("err"), all);
  }

  private static void await(Callable<Boolean> condition) {
    Awaitility.await().atMost(WaitLimit.MAX_WAIT).until(condition);
  }
}
