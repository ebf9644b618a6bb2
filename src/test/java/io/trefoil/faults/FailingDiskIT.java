package io.trefoil.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.Ports;
import io.trefoil.WaitLimit;
import io.trefoil.cli.TestConsole;
import io.trefoil.processes.cluster.Packaged;
import io.trefoil.processes.cluster.Retrying;
import io.trefoil.processes.cluster.SingleNode;
import io.trefoil.storage.FileDamage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A packaged node whose disk refuses writes, or damages a file.
@Timeout(900)
class FailingDiskIT {

  /// Smaller than a full log file. RocksDB's library is larger, so it is copied to the disk by a
  /// first start without a limit.
  private static final int LIMIT_KIB = 10_000;

  private static final int VALUE_BYTES = 200_000;

  @TempDir private Path folder;

  private final TestConsole captured = new TestConsole();

  /// The node keeps its address.
  private final String peerPort = "-Dtrefoil.peer.port=" + Ports.free(1, 1);

  @Test
  void aWriteThatFailsEndsTheProcessWithTheReasonAndNothingAcknowledgedIsLost() throws Exception {
    Path value = Files.write(folder.resolve("value"), new byte[VALUE_BYTES]);
    try (SingleNode first = new SingleNode(folder, peerPort)) {
      first.awaitReady();
    }
    List<String> acknowledged = new ArrayList<>();
    try (SingleNode node = new SingleNode(folder, this::startLimited, peerPort)) {
      node.awaitReady();
      while (node.process().isAlive()) {
        String key = "key" + acknowledged.size();
        if (captured.run("put", key, "--file", value.toString(), "-e", node.endpoint()) == 0) {
          acknowledged.add(key);
        }
      }
      assertEquals(1, node.process().exitValue());
    }
    String log = Files.readString(folder.resolve("limited"));
    assertTrue(log.contains("The node has stopped: The store cannot be"), log);
    assertFalse(acknowledged.isEmpty());

    try (SingleNode again = new SingleNode(folder, peerPort)) {
      again.awaitReady();
      for (String key : acknowledged) {
        int code = Retrying.run(captured, "get", key, "-e", again.endpoint());
        assertEquals(0, code, key + captured.err());
        assertEquals(VALUE_BYTES, captured.outBytes().length);
      }
    }
    assertEquals(0, captured.run("check-disk", folder.resolve("data").toString()), captured.out());
  }

  /// The node has no supervisor. The second start writes the tables, that of the index last.
  @Test
  void aNodeWhoseStoreFailsOfDamageRepairsItAndServesAgainInTheSameProcess() throws Exception {
    for (int start = 0; start < 2; start++) {
      try (SingleNode node = new SingleNode(folder, peerPort)) {
        node.awaitReady();
      }
    }
    FileDamage.FIRST_BIT.applyTo(FileDamage.files(folder.resolve("data"), ".sst").getLast());

    try (SingleNode node = new SingleNode(folder, peerPort)) {
      Awaitility.await()
          .atMost(WaitLimit.MAX_WAIT)
          .until(() -> captured.run("list", "-e", node.endpoint()) == 0);

      assertEquals("ready", captured.out().strip());
      assertTrue(node.process().isAlive());
    }
    String log = Files.readString(folder.resolve("out"));
    assertTrue(log.contains("The node restarts to repair its store."), log);
    assertEquals(0, captured.run("check-disk", folder.resolve("data").toString()), captured.out());
  }

  private Process startLimited(List<String> arguments) throws IOException {
    return Packaged.startIn(
        "ulimit -f " + LIMIT_KIB + "; exec \"$@\"",
        folder.resolve("limited"),
        folder.resolve("err"),
        arguments);
  }
}
