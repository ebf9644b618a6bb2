package io.trefoil.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.WaitLimit;
import io.trefoil.cli.TestConsole;
import io.trefoil.processes.cluster.Packaged;
import io.trefoil.processes.cluster.RunningCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A process that holds a lock is frozen until long after its time. The next holder gets the lock
/// meanwhile, and a higher token. The frozen one then learns that it has lost the lock.
class FrozenHolderIT {

  private static final String WAIT = "--wait=" + WaitLimit.LONGEST.toSeconds();

  /// The TTL in seconds of a lock whose expiry the test waits for. A holder rightly loses it if it
  /// stalls for four tenths of this.
  private static final long SHORT_TTL = 10;

  private static final long LONG_TTL = WaitLimit.LONGEST.toSeconds();

  @TempDir private static Path home;

  private static RunningCluster cluster;
  private static String deadline;

  @TempDir private Path folder;

  @BeforeAll
  static void start() throws IOException {
    deadline = WaitLimit.headerOption(home);
    cluster = RunningCluster.start(1, home);
    assertEquals(0, new TestConsole().run("await-stable", WAIT, "-e", cluster.endpoints(1)));
  }

  @AfterAll
  static void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void aFrozenHolderLosesItsLockAndAnotherOneGetsAHigherToken() throws Exception {
    Path first = folder.resolve("first");
    Process holder = lock("frozen", SHORT_TTL, first, "exec sleep 300");
    try {
      Awaitility.await().atMost(WaitLimit.LONGEST).until(() -> isWritten(first));
      signal(holder, "STOP");
      Path second = folder.resolve("second");
      Process next = lock("frozen", LONG_TTL, second, "exit 0");
      assertEquals(0, next.waitFor());
      signal(holder, "CONT");
      assertEquals(1, holder.waitFor());
      assertTrue(token(second) > token(first));
    } finally {
      holder.destroyForcibly();
    }
  }

  /// Its work is not over when it is told to stop, and takes longer than the time of the lock.
  @Test
  void aCommandThatIsToldToStopMayFinishUnderItsLock() throws Exception {
    Path finished = folder.resolve("finished");
    String finish = "trap 'sleep " + (SHORT_TTL + 1) + "; echo 1 > " + finished + "; exit' TERM; ";
    Path trapped = folder.resolve("trapped");
    String work = "echo 1 > " + trapped + "; while true; do sleep 0.1; done";
    Process holder = lock("stopped", SHORT_TTL, folder.resolve("first"), finish + work);
    Awaitility.await().atMost(WaitLimit.LONGEST).until(() -> isWritten(trapped));
    holder.destroy();
    Process next = lock("stopped", LONG_TTL, folder.resolve("second"), "test -s " + finished);
    assertEquals(0, next.waitFor());
    holder.waitFor();
  }

  private Process lock(String name, long ttl, Path file, String then) throws IOException {
    String script = "echo $TREFOIL_LOCK_TOKEN > " + file + "; " + then;
    List<String> arguments = new ArrayList<>(List.of("lock", name, "--ttl=" + ttl, deadline));
    arguments.addAll(List.of("-e", cluster.endpoints(1), "--", "sh", "-c", script));
    return Packaged.start(folder.resolve(file + ".out"), folder.resolve(file + ".err"), arguments);
  }

  private static boolean isWritten(Path file) throws IOException {
    return Files.exists(file) && !Files.readString(file).isBlank();
  }

  private static long token(Path file) throws IOException {
    return Long.parseLong(Files.readString(file).strip());
  }

  private static void signal(Process process, String name)
      throws IOException, InterruptedException {
    String pid = Long.toString(process.pid());
    assertEquals(0, new ProcessBuilder("kill", "-" + name, pid).start().waitFor());
  }
}
