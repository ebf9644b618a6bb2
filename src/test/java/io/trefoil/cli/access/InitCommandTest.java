package io.trefoil.cli.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.cli.CommandRunner;
import io.trefoil.cli.TestConsole;
import io.trefoil.runtime.access.NodeCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/// InitIT starts the nodes.
class InitCommandTest {

  private static final String HOSTS = "--hosts=a=10.0.0.1,b.example,c=fd00::3";

  @TempDir private Path home;

  private final TestConsole captured = new TestConsole();

  @Test
  void allFilesArePrivateAndNoNodeGetsWhatOnlyTheOperatorNeeds() throws IOException {
    assertEquals(0, init(HOSTS), captured.err());

    for (Path file : files().keySet()) {
      assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
      assertFalse(file.toString().matches(".*/nodes/.*(ca.key|admin.token)"), file.toString());
    }
    assertTrue(
        text("nodes/c/config/application.properties")
            .contains("seeds=10.0.0.1:7400,b.example:7400,[fd00::3]:7400\n"));
    NodeCertificate.read(text("nodes/c/node.pem") + text("ca.crt")).usableAt(Instant.now());
    assertTrue(Files.readString(home.resolve("trefoil/config")).contains("https://b.example:8443"));
  }

  @Test
  void nothingIsOverwritten() throws IOException {
    init(HOSTS);
    Map<Path, String> before = files();

    assertEquals(2, init(HOSTS));
    assertEquals(2, init("--add=d=10.0.0.4,A=10.0.0.5"));
    assertEquals(2, init("--add=d=10.0.0.1"));
    assertEquals(before, files());

    Files.move(home.resolve("cluster"), home.resolve("moved"));
    assertEquals(2, init(HOSTS));
    assertTrue(captured.err().contains("has a context 'trefoil'"), captured.err());
  }

  @Test
  void anAddedNodeHasTheSameSeedsAndTheTokensOfToday() throws IOException {
    init(HOSTS);
    assertEquals(0, init("--add=d=10.0.0.4"), captured.err());
    new TokenFile(home.resolve("cluster/tokens")).revoke("admin", "");

    assertTrue(
        text("nodes/d/config/application.properties").startsWith(text("cluster.properties")));
    assertEquals(1, new TokenFile(home.resolve("cluster/nodes/d/tokens")).read().byHash().size());
  }

  @Test
  void aRenewalChangesOnlyTheCertificates() throws IOException {
    init(HOSTS);
    Map<Path, String> before = files();
    assertEquals(0, init("--renew", "--days=3650"), captured.err());

    files()
        .forEach(
            (file, text) ->
                assertEquals(!file.endsWith("node.pem"), text.equals(before.get(file))));
    assertEquals(
        NodeCertificate.read(text("ca.crt") + text("ca.key")).end(),
        NodeCertificate.read(text("nodes/a/node.pem")).end());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"a,a", "a,../b", "a:7400", "a,,b", "10.0.0.300", "a=127.0.0.1", "a_b", "a=b=c"})
  void wrongHostsLeaveNothingBehind(String hosts) throws IOException {
    assertEquals(2, init("--hosts=" + hosts), captured.err());
    try (Stream<Path> all = Files.list(home)) {
      assertEquals(List.of(), all.toList());
    }
  }

  private int init(String... options) {
    CommandLine line = CommandRunner.of("init", captured.console());
    InitCommand command = line.getSubcommands().get("init").getCommand();
    command.environment = Map.of("XDG_CONFIG_HOME", home.toString());
    Stream<String> first = Stream.of("init", "--dir=" + home.resolve("cluster"));
    return line.execute(Stream.concat(first, Stream.of(options)).toArray(String[]::new));
  }

  private String text(String file) throws IOException {
    return Files.readString(home.resolve("cluster").resolve(file));
  }

  private Map<Path, String> files() throws IOException {
    Map<Path, String> texts = new TreeMap<>();
    try (Stream<Path> all = Files.walk(home)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        texts.put(file, Files.readString(file));
      }
    }
    return texts;
  }
}
