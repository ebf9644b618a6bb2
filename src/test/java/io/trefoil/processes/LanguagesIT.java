package io.trefoil.processes;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.Programs;
import io.trefoil.WaitLimit;
import io.trefoil.processes.cluster.RunningCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the programs of the guide for other languages, and kills the node that they use.
class LanguagesIT {

  private static final Path EXAMPLES = Path.of("examples/http");
  private static final Path GUIDE = Path.of("docs/guides/languages.md");

  @TempDir private Path folder;

  @Test
  void eachProgramPrintsWhatTheGuideShowsAlthoughItsNodeIsKilled() throws Exception {
    // Debian's package of requests is for Debian's Python, which need not be the first on the PATH.
    Path python = Path.of("/usr/bin/python3");
    Programs.require("python3-requests", succeeds(python, "-c", "import requests"));
    Path node = Programs.onPath("node");
    Path compiled = folder.resolve("store");
    assertTrue(
        succeeds(Programs.onPath("go"), "build", "-o", compiled, EXAMPLES.resolve("store.go")));

    Map<String, Process> programs = new LinkedHashMap<>();
    try (var cluster = RunningCluster.start(3, Files.createDirectory(folder.resolve("cluster")))) {
      String nodes = cluster.endpoints(1, 2, 3);
      programs.put("python", start("python", nodes, python, EXAMPLES.resolve("store.py")));
      programs.put("javascript", start("javascript", nodes, node, EXAMPLES.resolve("store.mjs")));
      programs.put("go", start("go", nodes, compiled));
      for (String language : programs.keySet()) {
        await().atMost(WaitLimit.MAX_WAIT).until(() -> !printed(language).isEmpty());
      }
      cluster.kill(1);

      String shown = Files.readString(GUIDE).replaceFirst("(?s).*?\n(read: .*?)```.*", "$1");
      for (var program : programs.entrySet()) {
        String language = program.getKey();
        assertTrue(program.getValue().waitFor(WaitLimit.MAX_WAIT.toSeconds(), TimeUnit.SECONDS));
        assertEquals(
            shown.replace("python", language),
            printed(language),
            Files.readString(folder.resolve(language + ".err")));
      }
    } finally {
      programs.values().forEach(Process::destroyForcibly);
    }
  }

  private String printed(String name) throws IOException {
    return Files.readString(folder.resolve(name + ".out"));
  }

  private boolean succeeds(Object... command) throws IOException, InterruptedException {
    return Files.isExecutable((Path) command[0]) && start("tool", "", command).waitFor() == 0;
  }

  private Process start(String name, String nodes, Object... command) throws IOException {
    var builder =
        new ProcessBuilder(Stream.of(command).map(Object::toString).toList())
            .redirectOutput(folder.resolve(name + ".out").toFile())
            .redirectError(folder.resolve(name + ".err").toFile());
    builder.environment().put("TREFOIL_ENDPOINT", nodes.replaceAll("(^|,)(?!http)", "$1http://"));
    builder.environment().put("PYTHONUTF8", "1");
    builder.environment().put("GOCACHE", folder.resolve("go-cache").toString());
    builder.environment().put("CGO_ENABLED", "0");
    return builder.start();
  }
}
