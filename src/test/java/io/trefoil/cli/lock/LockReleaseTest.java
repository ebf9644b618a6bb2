package io.trefoil.cli.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.cli.FakeStore;
import io.trefoil.cli.FakeStore.Reply;
import io.trefoil.cli.Main;
import io.trefoil.cli.TestConsole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A client that does not need the lock any more frees it. Otherwise others wait for the whole
/// `--ttl`.
@Tag("slow")
class LockReleaseTest {

  private static final int FAILURES = 3;

  private FakeStore store;

  @TempDir private Path folder;

  @BeforeEach
  void start() throws IOException {
    store = new FakeStore();
  }

  @AfterEach
  void stop() {
    store.close();
  }

  @Test
  void aFreeLockNeedsOnlyItsOwnKey() {
    String script = "test $TREFOIL_LOCK_TOKEN = 77";
    assertEquals(
        0, new TestConsole().run("lock", "job", "-e", store.endpoint(), "--", "sh", "-c", script));
    assertEquals(
        List.of(),
        store.requests().stream().filter(each -> !each.contains("/v1/kv/locks/job")).toList());
  }

  @Test
  void aLockWithoutATokenIsFreed() {
    store.next(Reply.problem(404, "not-found", "refused", "The key has no value."));
    store.next(new Reply(201, "text/plain", ""));
    assertEquals(3, new TestConsole().run("lock", "job", "-e", store.endpoint(), "--", "true"));

    assertEquals(1, deletions());
  }

  @Test
  void aWaiterDoesNotWriteToALockThatIsHeld() {

    store.values().put("/v1/kv/locks/job", new byte[] {1});

    assertEquals(
        1, new TestConsole().run("lock", "job", "--wait=0", "-e", store.endpoint(), "--", "true"));

    assertEquals(
        List.of(), store.requests().stream().filter(each -> !each.startsWith("GET")).toList());
  }

  @Test
  void aProcessThatIsStoppedFreesItsLockBeforeItEnds() throws IOException, InterruptedException {

    Path begun = folder.resolve("begun");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "lock",
                "job",
                "--ttl=3600",
                "--endpoint=" + store.endpoint(),
                "--",
                "sh",
                "-c",
                "touch " + begun + "; exec sleep 60")
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    while (process.isAlive() && Files.notExists(begun)) {
      Thread.sleep(10);
    }
    for (int i = 0; i < FAILURES; i++) {
      store.next(Reply.problem(503, "quorum-unavailable", "none", "No quorum."));
    }

    process.destroy();
    process.waitFor();

    assertEquals(FAILURES + 1, deletions());
  }

  private long deletions() {
    return store.requests().stream()
        .filter(each -> each.startsWith("DELETE /v1/kv/locks/"))
        .count();
  }
}
