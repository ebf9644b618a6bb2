package io.trefoil.cli.lock;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.WaitLimit;
import io.trefoil.cli.FakeStore;
import io.trefoil.cli.TestConsole;
import io.trefoil.client.HeldLock;
import io.trefoil.client.Trefoil;
import io.trefoil.processes.cluster.Packaged;
import io.trefoil.processes.cluster.RunningCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `trefoil lock` as a process with a group of its own, as a shell would start it.
@EnabledOnOs(OS.LINUX)
class LockCommandIT {

  /// For a lock whose expiry the test waits for. A holder rightly loses it if it stalls for 5 s.
  private static final String SHORT = "--ttl=10";

  private static final String LONG = "--ttl=3600";

  /// Starts a process that has no parent, no environment and a process group of its own.
  private static final String ORPHAN =
      "bash -c 'set -m; env -i sleep 900 & echo $! > orphan' 2> /dev/null; ";

  private static final String DEAF = "trap '' TERM; ";

  @TempDir private static Path home;
  private static RunningCluster cluster;
  private static Trefoil store;

  @TempDir private Path folder;
  private final List<Process> started = new ArrayList<>();

  @BeforeAll
  static void start() throws IOException {
    cluster = RunningCluster.start(1, home);
    store = Trefoil.connect(cluster.endpoints(1)).withTimeout(WaitLimit.MAX_WAIT);
    store.put("ready", "");
  }

  @AfterAll
  static void stop() {
    if (cluster != null) {
      cluster.close();
      store.close();
    }
  }

  @AfterEach
  void endHolders() {
    started.forEach(Process::destroyForcibly);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "-"})
  void anOrphanEndsWhenTheHolderOrItsGroupIsKilled(String group) throws Exception {
    Process holder = lock(ORPHAN + "sleep 900", LONG);
    long orphan = number("orphan");
    signal("KILL", group + holder.pid());
    await().until(() -> !runs(orphan));
    assertTrue(isTaken());
  }

  @Test
  void aKilledHolderLeavesItsProcessesAMomentToCleanUp() throws Exception {
    Process holder = lock("trap 'echo done' TERM; echo 1 > ready; sleep 900 & wait", LONG);
    number("ready");
    holder.destroyForcibly();
    await().until(() -> text("out").equals("done\n"));
  }

  @Test
  void theHolderTakesThePlaceOfAKilledGuard() throws Exception {
    Process holder = lock(DEAF + ORPHAN + "sleep 900", LONG);
    long orphan = number("orphan");
    holder
        .children()
        .filter(child -> child.info().commandLine().orElse("").contains("command-guard"))
        .forEach(ProcessHandle::destroyForcibly);
    assertEquals(76, exitCode(holder));
    assertFalse(runs(orphan));
    assertFalse(isTaken());
  }

  @Test
  void aFrozenHolderLosesItsProcessesAndAnotherOneGetsAHigherFencingToken() throws Exception {
    Process holder =
        lock("echo $TREFOIL_FENCING_TOKEN > token; " + DEAF + ORPHAN + "sleep 900", SHORT);
    long orphan = number("orphan");
    signal("STOP", holder.pid());
    await().until(() -> !runs(orphan));
    try (HeldLock next = store.lock(name()).ttl(Duration.ofHours(1)).acquire()) {
      signal("CONT", holder.pid());
      assertEquals(76, exitCode(holder));
      assertTrue(next.fencingToken() > number("token"));
      assertTrue(isTaken());
    }
  }

  @Test
  void aCommandWhoseLockIsDeletedIsStopped() throws Exception {
    Process holder = lock(ORPHAN + "sleep 900", SHORT);
    long orphan = number("orphan");
    store.delete("locks/" + name());
    assertEquals(76, exitCode(holder));
    assertFalse(runs(orphan));
  }

  @Test
  void aWorkerThatIsToldToStopMayFinishLongAfterTheTimeOfTheLock() throws Exception {
    String worker = "trap 'sleep 9; touch done; exit' TERM; echo 1 > ready; sleep 900 & wait";
    Process holder = lock("sh -c \"" + worker + "\"; echo", SHORT, "--kill-after=900");
    number("ready");
    holder.destroy();
    await().until(() -> !isTaken());
    assertTrue(Files.exists(folder.resolve("done")));
    assertEquals(143, exitCode(holder));
  }

  @Test
  void whatACommandLeavesBehindEndsBeforeTheLockIsFree() throws Exception {
    String script = DEAF + ORPHAN + "exit 7";
    Process holder = lock(script, LONG, "--kill-after=0");
    long orphan = number("orphan");
    await().until(() -> !isTaken());
    assertFalse(runs(orphan));
    assertEquals(7, exitCode(holder));
  }

  @Test
  void signalsToTheHolderOrToItsGroupReachTheCommandOnce() throws Exception {
    String traps = "trap 'echo TERM' TERM; trap 'echo USR1' USR1; trap 'exit 0' ALRM; ";
    Process holder = lock(traps + "echo 1 > ready; while :; do read line; done", LONG);
    number("ready");
    signal("USR1", holder.pid());
    await().until(() -> text("out").contains("USR1"));
    signal("TERM", -holder.pid());
    await().until(() -> text("out").contains("TERM"));
    signal("ALRM", holder.pid());
    assertEquals(0, exitCode(holder));
    assertEquals("USR1\nTERM\n", text("out"));
  }

  @Test
  void aScriptGetsTheEnvironmentAndTheStandardStreamsOfTheCallerAndNoOtherFiles() throws Exception {
    Path script = folder.resolve("script");
    Files.writeString(script, "cat; printf %s \"$RAW$A${B-}\" | od -An -tx1; ls /proc/self/fd");
    assertTrue(script.toFile().setExecutable(true));
    String caller =
        "export RAW=$'\\xff' A=x B=y _TREFOIL_CALLER_A=A=0 _TREFOIL_CALLER_B=; exec <<<typed; ";
    assertEquals(0, exitCode(run(caller, List.of(LONG, "--", "./script"))));
    assertEquals("typed\n ff 30\n0\n1\n2\n3\n", text("out"), "the last one is that of ls");
  }

  @Test
  void aProgramThatIsMissingFreesTheLock() throws Exception {
    assertEquals(127, exitCode(run("", List.of(LONG, "--", "no-such-program"))));
    assertTrue(text("err").contains("the command 'no-such-program' was not found"), text("err"));
    assertFalse(isTaken());
  }

  @Test
  void aLockThatIsNotAcquiredHasCodesOfItsOwn() throws IOException {
    store.put("locks/held", "by hand");
    assertEquals(75, attempt(cluster.endpoints(1), WaitLimit.OPTION));
    assertEquals(0, attempt(cluster.endpoints(1), WaitLimit.OPTION + " -E 0"));
    assertEquals(69, attempt(FakeStore.unusedEndpoint(), "--timeout=1"));
    try (var strict = new FakeStore()) {
      for (int i = 0; i < 100; i++) {
        strict.next(FakeStore.Reply.problem(403, "forbidden", "none", "No role."));
      }
      assertEquals(77, attempt(strict.endpoint(), WaitLimit.OPTION));
    }
  }

  @Test
  void aWaiterOutlastsAnOutageAndSaysSo() throws Exception {
    store.put("locks/" + name(), "by hand");
    Process waiter = lock("exit 7", LONG, "--timeout=2");
    await().until(() -> store.count("locks/" + name() + "/") > 0);
    cluster.kill(1);
    await().until(() -> text("err").contains("still waiting"));
    cluster.restart(1);
    store.delete("locks/" + name());
    assertEquals(7, exitCode(waiter));
  }

  private static int attempt(String endpoint, String options) {
    return new TestConsole()
        .run("lock held --wait=0 -e %s %s -- false".formatted(endpoint, options).split(" "));
  }

  private Process lock(String script, String... options) throws IOException {
    List<String> arguments = new ArrayList<>(List.of(options));
    arguments.addAll(List.of("--", "sh", "-c", script));
    return run("", arguments);
  }

  private Process run(String before, List<String> arguments) throws IOException {
    List<String> all = new ArrayList<>(List.of("lock", name(), "-e", cluster.endpoints(1)));
    all.add(WaitLimit.headerOption(folder));
    if (arguments.stream().noneMatch(each -> each.startsWith("--timeout"))) {
      all.add(WaitLimit.OPTION);
    }
    all.addAll(arguments);
    String shell = "cd '" + folder + "'; " + before + "exec setsid \"$@\"";
    started.add(Packaged.startIn(shell, folder.resolve("out"), folder.resolve("err"), all));
    return started.getLast();
  }

  private String name() {
    return folder.getFileName().toString();
  }

  private boolean isTaken() {
    return store.get("locks/" + name()).isPresent();
  }

  private long number(String file) throws IOException {
    await().until(() -> !text(file).isBlank() || !started.getLast().isAlive());
    assertFalse(text(file).isBlank(), text("err"));
    return Long.parseLong(text(file).strip());
  }

  private String text(String file) throws IOException {
    return Files.exists(folder.resolve(file)) ? Files.readString(folder.resolve(file)) : "";
  }

  /// A zombie has ended. It stays listed if this machine's first process does not collect orphans.
  private static boolean runs(long pid) {
    try {
      return !Files.readString(Path.of("/proc/" + pid + "/stat")).contains(") Z ");
    } catch (IOException _) {
      return false;
    }
  }

  private static int exitCode(Process process) throws InterruptedException {
    assertTrue(process.waitFor(WaitLimit.MAX_WAIT));
    return process.exitValue();
  }

  private static void signal(String name, Object target) throws Exception {
    assertEquals(
        0, new ProcessBuilder("bash", "-c", "kill -" + name + " -- " + target).start().waitFor());
  }
}
