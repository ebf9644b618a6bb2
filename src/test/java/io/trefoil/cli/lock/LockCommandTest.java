package io.trefoil.cli.lock;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.RestAssured;
import io.trefoil.api.RealNode;
import io.trefoil.cli.TestConsole;
import io.trefoil.cli.backup.ForeignBackup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Locks against a real node, with commands that are processes of their own.
@QuarkusTest
@TestProfile(RealNode.class)
class LockCommandTest {

  @TempDir private Path folder;

  @BeforeEach
  void ready() {
    assertEquals(0, run("await-stable"));
  }

  @Test
  void holdersComeOneAfterAnotherWithRisingTokens() throws Exception {
    Path log = folder.resolve("log");
    String script = "echo in $TREFOIL_LOCK_TOKEN >> " + log + "; sleep 0.1; echo out >> " + log;
    List<Future<Integer>> codes = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < 5; i++) {
        codes.add(threads.submit(() -> run("lock", "turns", "--", "sh", "-c", script)));
      }
    }
    for (Future<Integer> code : codes) {
      assertEquals(0, code.get());
    }
    List<String> lines = Files.readAllLines(log);
    List<String> expected =
        lines.stream()
            .filter(line -> line.startsWith("in "))
            .map(line -> Long.valueOf(line.substring(3)))
            .distinct()
            .sorted()
            .flatMap(token -> Stream.of("in " + token, "out"))
            .toList();
    assertEquals(10, lines.size());
    assertEquals(expected, lines);
  }

  @Test
  void theExitCodeIsThatOfTheCommand() {
    assertEquals(7, run("lock", "code", "--", "sh", "-c", "exit 7"));
    assertEquals(2, run("lock", "code", "--", "no-such-program"));
    assertEquals(0, run("lock", "code", "--wait", "0", "--", "true"), "the lock was freed");
  }

  @Test
  void aRestoreBringsNoLockBackAndTokensGoOnRising() throws IOException {
    String backup = folder.resolve("backup").toString();
    Path log = folder.resolve("log");
    String[] lock = {
      "lock", "saved", "--wait=0", "--", "sh", "-c", "echo $TREFOIL_LOCK_TOKEN >> " + log
    };
    ForeignBackup.write(
        Files.createDirectory(Path.of(backup)),
        "old",
        "locks/saved",
        System.currentTimeMillis() + 3_600_000);
    assertEquals(0, run(lock));
    assertEquals(0, run("restore", backup, "--existing=overwrite", "--other-cluster", "--verify"));
    assertEquals(0, run(lock));
    List<Long> tokens = Files.readAllLines(log).stream().map(Long::valueOf).toList();
    assertTrue(tokens.getLast() > tokens.getFirst());
  }

  @Test
  void aLockOfADeadHolderIsFreeAfterItsTimeAndNotBefore() {
    assertEquals(0, run("put", "locks/dead", "holder"));
    assertEquals(1, run("lock", "dead", "--wait", "0", "--", "true"));
    long begun = System.nanoTime();
    assertEquals(0, run("put", "locks/dead", "holder", "--ttl", "2s"));
    assertEquals(0, run("lock", "dead", "--", "true"));
    assertTrue(System.nanoTime() - begun >= Duration.ofSeconds(2).toNanos());
  }

  @Test
  void aCommandWhoseLockIsLostIsStopped() {
    for (int ttl = 2; !isStoppedAfterDeletion(ttl); ttl *= 2) {
      assertTrue(ttl < 64, "the lock is never held");
    }
  }

  /// False if the lock's time was over before it could be deleted, as on a busy machine.
  private boolean isStoppedAfterDeletion(int ttl) {
    String name = "lost-" + ttl;
    Path log = folder.resolve(name);
    String script = "echo in >> " + log + "; exec sleep 60";
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<Integer> holder =
          threads.submit(() -> run("lock", name, "--ttl", "" + ttl, "--", "sh", "-c", script));
      await().until(() -> Files.exists(log) || holder.isDone());
      boolean isDeleted = Files.exists(log) && run("delete", "locks/" + name) == 0;
      await().until(holder::isDone);
      if (isDeleted) {
        assertEquals(1, holder.resultNow());
      }
      return isDeleted;
    }
  }

  private static int run(String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    if (all.getFirst().equals("lock") && !all.contains("--ttl")) {
      // With the usual 10 s, a holder that stalls would lose its lock.
      all.add(1, "--ttl=300");
    }
    all.add(1, "--timeout=300");
    int end = all.indexOf("--");
    all.addAll(end < 0 ? all.size() : end, List.of("-e", "http://localhost:" + RestAssured.port));
    return new TestConsole().run(all.toArray(String[]::new));
  }
}
