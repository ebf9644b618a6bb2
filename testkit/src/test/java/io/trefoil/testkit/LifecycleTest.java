package io.trefoil.testkit;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** How a cluster begins and ends, also when something is wrong. */
@Timeout(900)
class LifecycleTest {
  private static TrefoilNode used;

  @TempDir private Path folder;

  static class Sharing {
    @RegisterExtension static TrefoilCluster cluster = TrefoilCluster.of(1);

    @Test
    void first() {
      used = cluster.node(1);
      cluster.client().put("k", "v");
      used.kill();
    }

    @Nested
    class Later {
      @Test
      void second() {
        assertTrue(used.isAlive());
        assertEquals("v", cluster.client().get("k").orElseThrow().text());
        used.pause();
      }
    }
  }

  @Test
  void aSharedClusterIsHealedKeepsItsKeysAndLeavesNothing() {
    TestExecutionSummary summary = run(Sharing.class);
    assertEquals(List.of(), failures(summary));
    assertEquals(2, summary.getTestsSucceededCount());
    assertFalse(used.isAlive());
    assertFalse(Files.exists(used.log().getParent()));
  }

  static class Failing {
    @RegisterExtension TrefoilCluster cluster = TrefoilCluster.of(1);

    @Test
    void fails() {
      used = cluster.node(1);
      throw new AssertionError("on purpose");
    }
  }

  @Test
  void aFailedTestLeavesOnlyTheLogs() throws IOException {
    assertEquals(List.of("on purpose"), failures(run(Failing.class)));
    assertFalse(used.isAlive());
    assertTrue(Files.readString(used.log()).contains(used.endpoint()));
    deleteWithItsFolder(used.log());
  }

  /** Removes what the kit keeps after a failure. Throws if the folder has more than this log. */
  private static void deleteWithItsFolder(Path log) throws IOException {
    Files.delete(log);
    Files.delete(log.getParent());
  }

  static class Pausing {
    public static void main(String[] arguments) throws IOException {
      TrefoilNode node = TrefoilCluster.of(1).start().node(1);
      node.pause();
      System.out.println(node.endpoint());
      System.in.read();
    }
  }

  /** That JVM also has a variable with which a node would refuse to start. */
  @Test
  void aPausedNodeEndsWhenTheTestsJvmIsKilled() throws IOException {
    List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
    System.getProperties().stringPropertyNames().stream()
        .filter(name -> name.startsWith("trefoil.testkit."))
        .forEach(name -> command.add("-D" + name + "=" + System.getProperty(name)));
    command.addAll(
        List.of(
            "-Djava.io.tmpdir=" + folder,
            "-cp",
            System.getProperty("java.class.path"),
            Pausing.class.getName()));
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().put("TREFOIL_OF_THE_APPLICATION", "1");
    Process jvm = builder.start();
    assertTrue(jvm.inputReader().lines().anyMatch(line -> line.startsWith("http://")));
    List<ProcessHandle> children = jvm.descendants().toList();
    try {
      assertTrue(children.stream().anyMatch(LifecycleTest::runs));
      jvm.destroyForcibly();
      await()
          .atMost(Duration.ofMinutes(5))
          .until(() -> children.stream().noneMatch(LifecycleTest::runs));
    } finally {
      children.forEach(ProcessHandle::destroyForcibly);
    }
  }

  /** In a container, nobody may collect a dead orphan. It has no program any more. */
  private static boolean runs(ProcessHandle process) {
    return process.info().command().isPresent();
  }

  @Test
  void aNodeThatCannotStartSaysWhy() throws IOException {
    TrefoilCluster cluster = TrefoilCluster.of(1).withSetting("trefoil.storage.engine", "paper");
    String message = assertThrows(IllegalStateException.class, cluster::start).getMessage();
    assertTrue(message.contains("paper"), message);
    assertRefused("does not run", cluster::endpoints);
    Matcher log = Pattern.compile("The end of (.*):\n").matcher(message);
    assertTrue(log.find(), message);
    deleteWithItsFolder(Path.of(log.group(1)));
  }

  @Test
  void mistakesAreNamed() {
    assertRefused("1 to 20 nodes, not 0", () -> TrefoilCluster.of(0));
    assertRefused("1 to 3, not 0", () -> TrefoilCluster.of(3).node(0));
    assertRefused(
        "chooses quarkus.http.port",
        () -> TrefoilCluster.of(1).withSetting("quarkus.http.port", "1"));
    assertRefused("'node' is no setting", () -> TrefoilCluster.of(1).withSetting("node", "5"));
    assertRefused(
        "neither a native executable nor", () -> ServerProgram.command(folder.toString(), folder));
  }

  @Test
  void nodesRunOnTheJavaOfTheTestsUnlessOneIsNamed() throws IOException {
    assertEquals(Path.of(System.getProperty("java.home"), "bin/java"), ServerProgram.java(""));
    assertRefused("names " + folder, () -> ServerProgram.java(folder.toString()));

    Path named = Files.createDirectory(folder.resolve("bin")).resolve("java");
    assertTrue(Files.createFile(named).toFile().setExecutable(true));
    assertEquals(named, ServerProgram.java(folder.toString()));
  }

  private static void assertRefused(String cause, Executable call) {
    String message = assertThrows(RuntimeException.class, call).getMessage();
    assertTrue(message.contains(cause), message);
  }

  private static List<String> failures(TestExecutionSummary summary) {
    return summary.getFailures().stream()
        .map(failure -> failure.getException().getMessage())
        .toList();
  }

  private static TestExecutionSummary run(Class<?> tests) {
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(tests))
                .build(),
            listener);
    return listener.getSummary();
  }
}
