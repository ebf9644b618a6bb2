package io.trefoil.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.Ports;
import io.trefoil.Programs;
import io.trefoil.WaitLimit;
import io.trefoil.runtime.view.Release;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The files of `./mvnw package -Prelease`, used by somebody who has nothing else and is not root.
class ReleaseIT {

  private static final Path TARGET = Path.of("target").toAbsolutePath();
  private static final String NAME = "trefoil-" + Release.VERSION;

  @TempDir private static Path folder;

  private static Optional<Path> archive;

  @BeforeAll
  static void unpack() throws Exception {
    try (Stream<Path> files = Files.list(TARGET)) {
      archive =
          files.filter(file -> file.toString().matches(".*/" + NAME + "-.*\\.tar\\.gz")).findAny();
    }
    if (archive.isPresent()) {
      Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
      Commands.run(folder, "tar", "xzf", archive.get().toString());
    }
  }

  @BeforeEach
  void skipWithoutAnArchive() {
    if (archive.isEmpty()) {
      Programs.CONSOLE.println("ReleaseIT is skipped: only -Prelease makes its archive.");
      Assumptions.abort();
    }
  }

  @Test
  void aClusterRunsFromTheArchiveAlone() throws Exception {
    Files.createSymbolicLink(folder.resolve("trefoil"), Path.of(NAME, "bin", "trefoil"));
    String ports =
        " --http-port=%d --peer-port=%d --resp-port=%d"
            .formatted(Ports.free(3, 1), Ports.free(3, 10), Ports.free(3, 1));
    Path log = folder.resolve("local.log");
    Process local =
        new ProcessBuilder(asANewUser("local --json --start-timeout=300" + ports))
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      Awaitility.await().until(() -> !local.isAlive() || Files.readString(log).endsWith("}\n"));
      assertTrue(local.isAlive(), Files.readString(log));
      Commands.run(folder, asANewUser("put greeting hello " + WaitLimit.OPTION));
      assertEquals(
          "hello", Commands.run(folder, asANewUser("get greeting " + WaitLimit.OPTION)).strip());
      assertEquals(3, local.children().count());
      for (ProcessHandle node : local.children().toList()) {
        String program = node.info().command().orElseThrow();
        assertTrue(Path.of(program).startsWith(folder.toRealPath()), program);
        assertNotEquals(Optional.of("root"), node.info().user());
      }
    } finally {
      local.destroy();
      local.waitFor();
    }
  }

  private static String[] asANewUser(String arguments) {
    boolean isRoot = System.getProperty("user.name").equals("root");
    String user = isRoot ? "setpriv --reuid=65534 --regid=65534 --clear-groups " : "";
    String command = user + "env -i PATH=/usr/bin:/bin HOME=\"$PWD\" ./trefoil " + arguments;
    return new String[] {"sh", "-c", "exec " + command};
  }

  @Test
  void theChecksumsFit() throws Exception {
    String program = Programs.onPath("sha256sum").toString();
    String inside = Commands.run(folder.resolve(NAME), program, "-c", "SHA256SUMS");
    assertTrue(inside.contains("./bin/trefoil: OK") && inside.contains("trefoil.bash: OK"), inside);
    assertTrue(inside.contains("sbom.json: OK") && inside.contains("upgrading.md: OK"), inside);
    Commands.run(TARGET, program, "-c", archive.orElseThrow() + ".sha256");
  }

  @Test
  void systemdTakesTheUnit() throws Exception {
    String unit = Files.readString(folder.resolve(NAME + "/share/systemd/trefoil.service"));
    Files.writeString(
        folder.resolve("trefoil.service"), unit.replace("/opt/trefoil", folder + "/" + NAME));
    String program = Programs.onPath("systemd-analyze").toString();
    String said = Commands.run(folder, program, "verify", "./trefoil.service");
    assertFalse(said.contains("trefoil.service"), said);
  }

  @Test
  void helmTakesTheChart() throws Exception {
    String chart = TARGET.resolve("trefoil-chart-" + Release.VERSION + ".tgz").toString();
    String helm = Programs.onPath("helm").toString();
    String said =
        Commands.run(folder, helm, "template", chart, "--set", "image.repository=trefoil");
    assertTrue(said.contains("image: trefoil:" + Release.VERSION), said);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "trefoil-client",
        "trefoil-testkit",
        "quarkus-trefoil",
        "quarkus-trefoil-deployment"
      })
  void theJarsAreBesideIt(String name) {
    Assumptions.assumeTrue(
        Files.exists(folder.resolve(NAME + "/lib")), "the native build has none");
    for (String end : List.of(".jar", "-sources.jar", "-javadoc.jar", ".pom", ".jar.sha256")) {
      assertTrue(Files.exists(TARGET.resolve(name + "-" + Release.VERSION + end)), end);
    }
    assertTrue(Files.exists(TARGET.resolve("trefoil-libraries-" + Release.VERSION + ".pom")));
  }
}
