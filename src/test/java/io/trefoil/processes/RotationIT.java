package io.trefoil.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.trefoil.WaitLimit;
import io.trefoil.cli.TestConsole;
import io.trefoil.processes.cluster.RunningCluster;
import io.trefoil.runtime.access.TokenTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The key of the nodes and the token of a client are replaced while the client writes. No request
/// fails, and no process restarts.
class RotationIT {

  private static final int NODES = 3;

  @TempDir private Path folder;

  private final AtomicBoolean isOver = new AtomicBoolean();
  private final AtomicInteger written = new AtomicInteger();
  private Path tokens;
  private Path clientToken;
  private RunningCluster cluster;

  @Test
  void keysAndTokensAreReplacedWithoutALostRequest() throws IOException {
    tokens = folder.resolve("tokens");
    clientToken = folder.resolve("token");
    String old = TokenTable.newSecret();
    String next = TokenTable.newSecret();
    replace(tokens, line(old));
    replace(clientToken, old);
    try (RunningCluster running =
        RunningCluster.start(NODES, folder, "trefoil.security.tokens=" + tokens)) {
      cluster = running;
      CompletableFuture<List<String>> failures = CompletableFuture.supplyAsync(this::write);

      Path keys = folder.resolve("data").resolve("peer-keys");
      String first = Files.readString(keys).strip();
      String second = TokenTable.newSecret();
      for (String step : List.of(first + "," + second, second + "," + first, second)) {
        replaceEverywhere(keys, step);
      }
      replaceEverywhere(tokens, line(old) + line(next));
      replace(clientToken, next);
      // A write that has read the old token must end before the nodes forget it.
      awaitWrites();
      replaceEverywhere(tokens, line(next));

      isOver.set(true);
      assertEquals(List.of(), failures.join());
      replace(clientToken, old);
      assertNotEquals(0, put(new TestConsole(), 0));
    }
  }

  /// Writes through one node after the other.
  private List<String> write() {
    List<String> failures = new ArrayList<>();
    while (!isOver.get()) {
      TestConsole console = new TestConsole();
      if (put(console, written.get()) != 0) {
        failures.add(console.err());
      }
      written.incrementAndGet();
    }
    return failures;
  }

  private int put(TestConsole console, int number) {
    String endpoint = cluster.endpoints(1 + number % NODES);
    String key = "key-" + number;
    String token = "--token-file=" + clientToken;
    return console.run("put", key, "v", "-e", endpoint, token, WaitLimit.OPTION);
  }

  private static String line(String token) {
    return "a-" + token.substring(0, 4) + " operator " + TokenTable.hash(token) + "\n";
  }

  /// Waits until every node has read the file again.
  private void replaceEverywhere(Path file, String text) throws IOException {
    long before = readings();
    replace(file, text);
    Awaitility.await().atMost(WaitLimit.MAX_WAIT).until(() -> readings() == before + NODES);
    awaitWrites();
  }

  /// Waits until a write through each node has ended.
  private void awaitWrites() {
    int goal = written.get() + NODES;
    Awaitility.await().atMost(WaitLimit.MAX_WAIT).until(() -> written.get() >= goal);
  }

  private long readings() throws IOException {
    long count = 0;
    for (int node = 1; node <= NODES; node++) {
      Path log = folder.resolve("data").resolve("node-" + node + ".log");
      count += Files.readAllLines(log).stream().filter(l -> l.contains("was read again")).count();
    }
    return count;
  }

  private static void replace(Path file, String text) throws IOException {
    Path next = Files.writeString(file.resolveSibling(file.getFileName() + ".new"), text);
    Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
  }
}
