package io.trefoil.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.Ports;
import io.trefoil.WaitLimit;
import io.trefoil.cli.TestConsole;
import io.trefoil.processes.cluster.SingleNode;
import io.trefoil.resp.RawResp;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// This build starts on the data folder of each earlier release, and restores its backup.
class EarlierDataIT {

  private static final String END = "7258118400000";

  /// What wrote the fixtures, besides one value by HTTP.
  private static final String WRITES =
      "INCRBY counter 41; HSET hash a 1; RPUSH list a b; SADD set a; ZADD ranks 1.5 a;"
          + (" SET lasting v PXAT " + END + "; SET deleted v; DEL deleted");

  @TempDir private Path folder;

  private final TestConsole console = new TestConsole();

  @BeforeAll
  static void writeThoseOfThisBuild(@TempDir Path folder) throws Exception {
    Optional<Path> file = Fixtures.wanted("data.tar.gz");
    if (file.isEmpty()) {
      return;
    }
    int port = Ports.free(1, 1);
    try (var node = start(folder, port)) {
      var console = new TestConsole();
      String endpoint = "-e=" + node.endpoint();
      assertEquals(
          0, console.run("put", "grüße/1", "{}", "--content-type=application/json", endpoint));
      try (var client = new RawResp(port)) {
        client.ask(WRITES);
      }
      assertEquals(0, console.run("backup", folder + "/backup", endpoint), console.err());
    }
    Commands.run(
        folder, "tar", "czf", file.get().toString(), "--exclude=native", "--exclude=spare", "data");
    Commands.run(
        folder, "tar", "czf", file.get().resolveSibling("backup.tar.gz").toString(), "backup");
  }

  private static SingleNode start(Path folder, int respPort) throws IOException {
    var node =
        new SingleNode(
            folder,
            "--resp-port=" + respPort,
            "-Dtrefoil.cluster.partitions=64",
            "-Dtrefoil.resp.timeout=60s");
    node.awaitReady();
    return node;
  }

  @ParameterizedTest
  @MethodSource("io.trefoil.release.Fixtures#all")
  void aNodeGoesOnWithItsDataFolder(Path release) throws Exception {
    Commands.run(folder, "tar", "xzf", release.resolve("data.tar.gz").toString());
    int port = Ports.free(1, 1);
    try (var node = start(folder, port)) {
      assertHasAll(node, port);
    }
  }

  @ParameterizedTest
  @MethodSource("io.trefoil.release.Fixtures#all")
  void itsBackupIsRestored(Path release) throws Exception {
    Commands.run(folder, "tar", "xzf", release.resolve("backup.tar.gz").toString());
    int port = Ports.free(1, 1);
    try (var node = start(folder, port)) {
      assertEquals(
          0,
          console.run("restore", folder + "/backup", "--other-cluster", "-e", node.endpoint()),
          console.err());
      assertHasAll(node, port);
    }
  }

  private void assertHasAll(SingleNode node, int respPort) throws IOException {
    assertEquals(
        0, console.run("get", "grüße/1", "--json", "-e", node.endpoint(), WaitLimit.OPTION));
    assertTrue(console.out().contains("application/json"), console.out());
    try (var client = new RawResp(respPort)) {
      assertEquals(
          ":42; 1; b; :1; 1.5; nil",
          client.ask(
              "INCR counter; HGET hash a; LINDEX list 1; SISMEMBER set a;"
                  + " ZSCORE ranks a; GET deleted"));
      // A restore sends the time that is left, which ends a moment later.
      long end = Long.parseLong(client.ask("PEXPIRETIME lasting").substring(1));
      assertEquals(Long.parseLong(END), end, (double) WaitLimit.MAX_WAIT.toMillis());
    }
  }
}
