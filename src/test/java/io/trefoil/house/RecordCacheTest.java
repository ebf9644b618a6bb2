package io.trefoil.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The training of the AOT cache sees no settings of a node, and always ends. Java is a stand-in.
class RecordCacheTest {
  private static final Path SCRIPT = Path.of("src/main/jib/work/record-cache.sh").toAbsolutePath();

  @TempDir private Path home;

  @ParameterizedTest
  @ValueSource(strings = {"pom.xml", "src/main/release/stage.sh", "src/main/docker/Dockerfile.aot"})
  void everyTrainingUsesTheScript(String file) throws IOException {
    String text = Files.readString(Path.of(file));
    assertTrue(text.contains("record-cache.sh") && !text.contains("aot-training"), file);
  }

  @Test
  void theTrainingSeesNoSettings() throws Exception {
    Files.writeString(home.resolve(".env"), "");
    program("java", "{ env; ls -A; } >>'%s/seen'; touch cache".formatted(home));

    assertEquals("", record(0));

    String seen = Files.readString(home.resolve("seen"));
    assertFalse(seen.contains("of-a-node") || seen.lines().anyMatch(".env"::equals), seen);
    assertEquals(List.of("app.aot"), cacheFiles());
  }

  /// The launcher would take a cache for the sign of a complete build.
  @Test
  void aFailedTrainingShowsItsLogAndLeavesNoCache() throws Exception {
    Files.writeString(home.resolve("app.aot"), "of an earlier build");
    program("java", "touch cache; echo 'a port is already in use'; exit 3");

    String said = record(1);

    assertTrue(said.startsWith("a port is already in use\n"), said);
    assertTrue(said.contains("the training run ended with exit code 3"), said);
    assertEquals(List.of(), cacheFiles());
  }

  @Test
  void aTrainingThatHangsIsKilled() throws Exception {
    Path pid = home.resolve("pid");
    program(
        "java",
        "trap '' TERM; echo 'no answer yet'; echo $$ >'%s'; exec /bin/sleep 600".formatted(pid));
    program("sleep", "until [ -s '%s' ]; do :; done".formatted(pid));

    String said = record(1);

    assertTrue(said.startsWith("no answer yet\n"), said);
    assertTrue(said.contains("the training run did not end within 300 s"), said);
    assertTrue(ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())).isEmpty());
    assertEquals(List.of(), cacheFiles());
  }

  private String record(int exitCode) throws IOException, InterruptedException {
    var builder = new ProcessBuilder("sh", SCRIPT.toString(), "java", home + "/app.aot");
    Map<String, String> variables = builder.environment();
    variables.put("PATH", home + ":" + System.getenv("PATH"));
    Stream.of("TREFOIL_PEER_ADVERTISE", "QUARKUS_HTTP_ROOT_PATH", "JAVA_TOOL_OPTIONS")
        .forEach(name -> variables.put(name, "of-a-node"));
    Process process = builder.directory(home.toFile()).redirectErrorStream(true).start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(exitCode, process.waitFor(), said);
    return said;
  }

  private List<String> cacheFiles() throws IOException {
    try (Stream<Path> files = Files.list(home)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.startsWith("app.aot"))
          .toList();
    }
  }

  private void program(String name, String body) throws IOException {
    Path file = Files.writeString(home.resolve(name), "#!/bin/sh\n" + body + "\n");
    assertTrue(file.toFile().setExecutable(true));
  }
}
