package io.trefoil.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `./trefoil` runs what is built if it is newer than the sources, the executable before the jar,
/// and builds otherwise. Maven, Java and the executable are stand-ins that say what they were told.
class LauncherTest {

  private static final long SOURCES_MILLIS = 1_700_000_000_000L;
  private static final long OLDER = SOURCES_MILLIS - 10_000;
  private static final long NEWER = SOURCES_MILLIS + 10_000;

  @TempDir private Path home;

  @BeforeEach
  void aProject() throws IOException {
    Files.copy(Path.of("trefoil"), home.resolve("trefoil"));
    executable(home.resolve("trefoil"));
    Files.createDirectory(home.resolve(".mvn"));
    Files.copy(Path.of(".mvn/jdk.sh"), home.resolve(".mvn/jdk.sh"));
    at(SOURCES_MILLIS, Files.writeString(home.resolve("pom.xml"), ""));
    for (String name : List.of("src/main/A.java", "client/src/main/B.java")) {
      Path source = home.resolve(name);
      Files.createDirectories(source.getParent());
      at(SOURCES_MILLIS, Files.writeString(source, ""));
      at(SOURCES_MILLIS, source.getParent());
    }
    Files.createDirectories(home.resolve("target/quarkus-app"));
    script("mvnw", "echo built >&2; touch target/quarkus-app/app.aot");
    script("jdk/bin/javac", "");
    script("jdk/bin/java", "echo java \"$@\"");
    Files.writeString(home.resolve("jdk/release"), "JAVA_VERSION=\"25\"\n");
  }

  @Test
  void anExecutableThatIsNewerThanTheSourcesIsRun() throws Exception {
    at(NEWER, Files.writeString(home.resolve("target/quarkus-app/app.aot"), ""));
    at(NEWER, script("target/trefoil-1-runner", "echo executable \"$@\""));
    assertEquals("executable local --nodes 5\n", run("local", "--nodes", "5"));
  }

  @Test
  void anExecutableThatIsOlderThanTheSourcesIsNot() throws Exception {
    at(OLDER, script("target/trefoil-1-runner", "echo executable \"$@\""));
    at(NEWER, Files.writeString(home.resolve("target/quarkus-app/app.aot"), ""));
    assertTrue(run("local").startsWith("java "), "the executable was run");
  }

  @Test
  void theJarIsRunWithItsCache() throws Exception {
    at(NEWER, Files.writeString(home.resolve("target/quarkus-app/app.aot"), ""));
    Path app = home.toRealPath().resolve("target/quarkus-app");
    String said = run("get", "a b");
    assertTrue(said.contains(" -XX:AOTCache=" + app.resolve("app.aot") + " "), said);
    assertTrue(said.endsWith(" -jar " + app.resolve("quarkus-run.jar") + " get a b\n"), said);
  }

  @Test
  void optionsOfJavaStandBeforeTheCommand() throws Exception {
    at(NEWER, Files.writeString(home.resolve("target/quarkus-app/app.aot"), ""));
    String said = run("-Xmx64m", "serve", "--name", "a");
    assertTrue(said.contains(" -Xmx64m -jar "), said);
    assertTrue(said.endsWith("quarkus-run.jar serve --name a\n"), said);
  }

  @Test
  void whatIsOlderThanTheSourcesIsBuiltFirst() throws Exception {
    Path cache = Files.writeString(home.resolve("target/quarkus-app/app.aot"), "");
    at(OLDER, cache);
    assertTrue(run("local").contains("trefoil: building first"));
    assertTrue(Files.getLastModifiedTime(cache).toMillis() > NEWER);
  }

  @Test
  void aChangeOfTheClientIsBuiltFirst() throws Exception {
    at(NEWER, Files.writeString(home.resolve("target/quarkus-app/app.aot"), ""));
    at(NEWER + 10_000, home.resolve("client/src/main/B.java"));
    assertTrue(run("local").contains("trefoil: building first"));
  }

  @Test
  void theBuildShowsItsPhases() throws Exception {
    script(
        "mvnw", "echo '[INFO] --- compiler:3:compile (default-compile) @ trefoil ---'; echo noise");
    String said = run("local");
    assertTrue(said.contains("2/4 compiling") && !said.contains("noise"), said);
  }

  @Test
  void theProgramLearnsByWhichNameItWasCalled() throws Exception {
    script("jdk/bin/java", "echo \"$_TREFOIL_COMMAND\"");
    assertTrue(
        said(List.of("bash", "-c", "cd \"$0\"; ./trefoil local", home.toString()))
            .endsWith("\n./trefoil\n"));
  }

  @Test
  void twoCommandsAtOnceBuildOnce() throws Exception {
    assumeTrue(Files.exists(Path.of("/usr/bin/flock")), "this system has no flock");
    script("mvnw", "echo built >>builds; sleep 1; touch target/quarkus-app/app.aot");
    String launcher = home.resolve("trefoil").toString();

    String said = said(List.of("bash", "-c", "\"$0\" local & \"$0\" get a; wait", launcher));

    assertEquals(List.of("built"), Files.readAllLines(home.resolve("builds")));
    assertEquals(2, said.lines().filter(line -> line.startsWith("java ")).count(), said);
  }

  @Test
  void aCommandDoesNotWaitForEverForAnotherBuild() throws Exception {
    String stubs = "flock() { false; }; sleep() { :; }; export -f flock sleep; ";
    String launcher = home.resolve("trefoil").toString();

    String said = said(List.of("bash", "-c", stubs + "! \"$0\" local", launcher));

    assertEquals(30, said.lines().filter(line -> line.contains("waiting for")).count(), said);
    assertTrue(said.contains("has not ended in 30 minutes; its log is "), said);
  }

  /// `lock` gives these back to its command (LockCommandIT).
  @Test
  void theVariablesThatItChangesAreSaved() throws Exception {
    at(NEWER, Files.writeString(home.resolve("target/quarkus-app/app.aot"), ""));
    script("jdk/bin/java", "echo \"$_TREFOIL_CALLER_LC_ALL,${_TREFOIL_CALLER_HOME-missing}\"");
    String launcher = home.resolve("trefoil").toString();
    assertEquals("LC_ALL=C,\n", said(List.of("env", "-u", "HOME", "LC_ALL=C", launcher, "lock")));
  }

  /// Otherwise the first file that Java opens would take the place of standard input.
  @Test
  void aClosedStandardInputIsAnEmptyOne() throws Exception {
    at(NEWER, Files.writeString(home.resolve("target/quarkus-app/app.aot"), ""));
    script("jdk/bin/java", "readlink /proc/$$/fd/0");
    String launcher = home.resolve("trefoil").toString();
    String said = said(List.of("bash", "-c", "exec \"$0\" load - <&-", launcher));
    assertEquals("/dev/null\n", said);
  }

  @ParameterizedTest
  @ValueSource(strings = {"exit 2", "exit 127"})
  void aUserWithoutNameAndHomeMayRunIt(String getent) throws Exception {
    at(NEWER, Files.writeString(home.resolve("target/quarkus-app/app.aot"), ""));
    script("bin/getent", getent);
    String path = home.resolve("bin") + ":" + System.getenv("PATH");
    String launcher = home.resolve("trefoil").toString();

    String said = said(List.of("/usr/bin/env", "-u", "HOME", "PATH=" + path, launcher, "get", "a"));

    assertTrue(said.startsWith("java "), said);
  }

  private String run(String... arguments) throws IOException, InterruptedException {
    String launcher = home.resolve("trefoil").toString();
    return said(Stream.concat(Stream.of(launcher), Stream.of(arguments)).toList());
  }

  private String said(List<String> command) throws IOException, InterruptedException {
    ProcessBuilder launcher = new ProcessBuilder(command).redirectErrorStream(true);
    launcher.environment().put("JAVA_HOME", home.resolve("jdk").toString());
    launcher.environment().remove("JAVA_OPTS");
    Process process = launcher.start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), said);
    return said;
  }

  private Path script(String name, String body) throws IOException {
    Path file = home.resolve(name);
    Files.createDirectories(file.getParent());
    return executable(Files.writeString(file, "#!/bin/sh\n" + body + "\n"));
  }

  private static Path executable(Path file) {
    assertTrue(file.toFile().setExecutable(true));
    return file;
  }

  private static void at(long millis, Path file) throws IOException {
    Files.setLastModifiedTime(file, FileTime.fromMillis(millis));
  }
}
