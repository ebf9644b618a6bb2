package io.trefoil.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The scripts a newcomer starts with find a JDK, or say which one is missing.
class BuildScriptsTest {

  @TempDir private Path places;

  @Test
  void theWrapperSourcesOurScriptsBeforeItStarts() throws IOException {
    List<String> lines = Files.readAllLines(Path.of("mvnw"));
    int start = lines.indexOf("set -euf");
    List<String> scripts = List.of("jdk.sh", "native.sh", "environment.sh");
    for (int back = scripts.size(); back > 0; back--) {
      String script = scripts.get(scripts.size() - back);
      assertTrue(
          lines.get(start - back).startsWith(". \"$(dirname \"$0\")/.mvn/" + script + "\""),
          "mvnw has lost the line before `set -euf` that sources .mvn/" + script + "; put it back");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"mvnw", "trefoil", ".ci/run", ".ci/lint", ".ci/search", ".ci/same-traces"})
  void aScriptIsExecutable(String script) {
    assertTrue(Files.isExecutable(Path.of(script)), script);
  }

  @Test
  void aJavaHomeThatIsNewEnoughIsKept() throws Exception {
    Path kept = jdk("kept", "27-ea");
    jdk("other", "25.0.1");
    assertEquals(new Found(0, kept.toString()), find(kept.toString()));
  }

  @Test
  void anOldJavaHomeGivesWayToTheLowestThatIsNewEnough() throws Exception {
    Path old = jdk("a-17", "17.0.15");
    jdk("b-26", "26");
    Path wanted = jdk("c 25", "25.0.1");
    assertEquals(new Found(0, wanted.toString()), find(old.toString()));
  }

  @Test
  void withoutANewEnoughJdkAMessageSaysWhatToInstall() throws Exception {
    jdk("a-17", "17.0.15");
    packageManager("exit 1");

    Found found = find("");

    assertEquals(1, found.exit());
    assertTrue(found.said().contains("needs a JDK 25 or newer"), found.said());
    assertTrue(found.said().matches("(?s).*\n  (sudo apt-get|mkdir -p ~/.jdks) .*"), found.said());
  }

  @Test
  void aPackageManagerGetsOneIntoTheCacheOnce() throws Exception {
    Path lib = jdk("channel/package/lib/jvm", "25.0.2").getParent();
    Path cached = places.resolve(".cache/trefoil/jdk-25");
    packageManager("mkdir -p '%1$s' && cp -R '%2$s' '%1$s' && exit 1".formatted(cached, lib));
    assertEquals(1, find("").exit(), "one that was broken off does not count");

    packageManager("mkdir -p '%1$s' && cp -R '%2$s' '%1$s'".formatted(cached, lib));
    assertTrue(find("").said().endsWith("\n" + cached + "/lib/jvm"));

    packageManager("exit 1");
    assertEquals(new Found(0, cached + "/lib/jvm"), find(""));
  }

  @Test
  void mavenSeesNoSettingsOfANode() throws Exception {
    assertEquals(
        List.of("JAVA_TOOL_OPTIONS=-Dhttps.proxyHost=p -Da=\"b c\"", "QUARKUS_JIB_USER=kept"),
        variablesOfMaven("package"));
  }

  @Test
  void liveReloadKeepsThem() throws Exception {
    assertTrue(variablesOfMaven("quarkus:dev").contains("TREFOIL_RESP_PORT=6379"));
  }

  /// What .mvn/environment.sh leaves of the variables of a node, sorted.
  private static List<String> variablesOfMaven(String goal)
      throws IOException, InterruptedException {
    Map<String, String> given =
        Map.of(
            "TREFOIL_RESP_PORT", "6379",
            "QUARKUS_HTTP_ROOT_PATH", "/a",
            "_PROD_QUARKUS_OIDC_ENABLED", "false",
            "quarkus_profile", "test",
            "QUARKUS_JIB_USER", "kept",
            "JDK_JAVA_OPTIONS", "-XX:+UseG1GC",
            "JAVA_TOOL_OPTIONS", "-Xmx64m -Dhttps.proxyHost=p -Dquarkus.a=b -Da=\"b c\"");
    var shell = new ProcessBuilder("sh", "-c", ". ./.mvn/environment.sh; env", "mvnw", goal);
    shell.environment().putAll(given);
    Process process = shell.start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor());
    return said.lines().filter(line -> given.containsKey(line.split("=", 2)[0])).sorted().toList();
  }

  private void packageManager(String script) throws IOException {
    Path program = Files.writeString(places.resolve("micromamba"), "#!/bin/sh\n" + script + "\n");
    assertTrue(program.toFile().setExecutable(true));
  }

  /// A folder that looks like a JDK of that version.
  private Path jdk(String name, String version) throws IOException {
    Path home = Files.createDirectories(places.resolve(name));
    Path javac = Files.createFile(Files.createDirectory(home.resolve("bin")).resolve("javac"));
    assertTrue(javac.toFile().setExecutable(true));
    Files.writeString(home.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
    return home;
  }

  private record Found(int exit, String said) {}

  /// Sources .mvn/jdk.sh under the strictest shell options, with these places only.
  private Found find(String javaHome) throws IOException, InterruptedException {
    ProcessBuilder shell =
        new ProcessBuilder("sh", "-eu", "-c", ". ./.mvn/jdk.sh; printf %s \"$JAVA_HOME\"");
    shell.environment().remove("HOME");
    shell.environment().put("XDG_CACHE_HOME", places.resolve(".cache").toString());
    shell.environment().put("PATH", places + ":" + System.getenv("PATH"));
    shell
        .environment()
        .putAll(Map.of("JAVA_HOME", javaHome, "TREFOIL_JDK_PLACES", places.toString()));
    Process process = shell.redirectErrorStream(true).start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Found(process.waitFor(), said);
  }
}
