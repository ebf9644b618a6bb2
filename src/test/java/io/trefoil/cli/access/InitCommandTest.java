package io.trefoil.cli.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.cli.CommandRunner;
import io.trefoil.cli.TestConsole;
import io.trefoil.files.PropertiesText;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/// InitIT starts the nodes.
@Tag("slow")
class InitCommandTest {

  private static final String HOSTS = "--hosts=a=10.0.0.1,b.example,c=fd00::3";

  private final Map<String, String> variables = new TreeMap<>();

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
    assertTrue(text(".gitignore").endsWith("\n*\n"));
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
    assertEquals(2, init("--add=d", "--shared-names=store"));
    assertEquals(2, init("--shared-names=store"));
    assertEquals(2, init("--renew", "--shared-names=*.example"));
    assertEquals(2, init("--renew", "--nodes-per-machine=2"));
    for (String move : List.of("a", "d=10.0.0.4", "c=10.0.0.1", "a=127.0.0.1")) {
      assertEquals(2, init("--move=" + move), move);
    }
    for (String names : List.of("d", "a,d", "a,b.example,c", ",")) {
      assertEquals(2, init("--remove=" + names), names);
    }
    for (String setting :
        List.of(
            "trefoil.resp.port",
            "trefoil.resp.prot=1",
            "trefoil.resp.port=x",
            "trefoil.node.name=x",
            "trefoil.memory=1G\nx=y")) {
      assertEquals(2, init("--set=trefoil.lease=5s", "--set=" + setting), setting);
    }
    assertEquals(2, init("--renew", "--set=trefoil.lease=5s"));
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
  void aClusterThatGrowsFromOneNodeGetsThreeSeeds() throws IOException {
    init("--hosts=a=10.0.0.1");
    assertEquals(0, init("--add=b=10.0.0.2"), captured.err());
    assertEquals(0, init("--add=c=10.0.0.3,d=10.0.0.4"), captured.err());

    for (String node : List.of("a", "b", "d")) {
      assertTrue(
          text("nodes/" + node + "/config/application.properties")
              .contains("seeds=10.0.0.1:7400,10.0.0.2:7400,10.0.0.3:7400\n"));
    }
    assertTrue(captured.out().contains("First restart a"), captured.out());
  }

  @Test
  void aRemovedSeedIsReplacedAndNeverComesBack() throws IOException {
    init("--hosts=b=10.0.0.2,c=10.0.0.3,d=10.0.0.4", "--nodes-per-machine=2");
    init("--add=a=10.0.0.1,e=10.0.0.5");
    assertHas("cluster.properties", "seeds=10.0.0.2:7400,10.0.0.3:7400,10.0.0.4:7400\n");
    String certificate = text("nodes/b-1/node.pem");
    assertEquals(0, init("--remove=b,c-1"), captured.err());
    assertTrue(captured.out().contains("The seeds have changed"), captured.out());
    init("--add=f=10.0.0.6");
    init("--renew");

    for (String node : List.of("a", "c-2", "d-2", "f")) {
      assertHas(
          "nodes/" + node + "/config/application.properties",
          "seeds=10.0.0.4:7400,10.0.0.1:7400,10.0.0.3:7401\n");
    }
    assertHas(
        "../trefoil/config",
        "endpoint = https://10.0.0.1:8443,https://10.0.0.3:8444,https://10.0.0.4:8443,"
            + "https://10.0.0.4:8444,https://10.0.0.5:8443,https://10.0.0.6:8443\n");
    assertEquals(certificate, text("removed/1/b-1/node.pem"));
  }

  @Test
  void aContextOfALoadBalancerStays() throws IOException {
    init(HOSTS);
    String context = "trefoil.endpoint = https://store.example:8443 # the balancer\n";
    Files.writeString(home.resolve("trefoil/config"), context);
    assertEquals(0, init("--add=d=10.0.0.4"), captured.err());
    assertEquals(context, text("../trefoil/config"));
  }

  @Test
  void aNewContextDoesNotContinueTheLastLine() throws IOException {
    Files.createDirectories(home.resolve("trefoil"));
    Files.writeString(home.resolve("trefoil/config"), "old.ca = a\\");
    init(HOSTS);
    assertEquals("a", new PropertiesText(text("../trefoil/config")).get("old.ca"));
  }

  @Test
  void aLostContextIsWrittenAgain() throws IOException {
    init(HOSTS);
    String context = text("../trefoil/config");
    Files.delete(home.resolve("trefoil/config"));
    variables.put("TREFOIL_CONTEXT", "trefoil");
    assertEquals(0, init("--set=trefoil.cluster.await-restore=true"), captured.err());
    assertEquals(context, text("../trefoil/config"));
  }

  @Test
  void aCopyOfTheFolderLeavesTheContextOfTheOriginalAlone() throws IOException {
    init(HOSTS);
    Path original = Files.createDirectory(home.resolve("original"));
    Files.writeString(original.resolve("cluster.properties"), text("cluster.properties"));
    String context = text("../trefoil/config").replace("/cluster/", "/original/");
    Files.writeString(home.resolve("trefoil/config"), context);
    assertEquals(0, init("--add=d=10.0.0.4"), captured.err());
    assertEquals(context, text("../trefoil/config"));
    assertTrue(captured.err().contains("because it uses " + original), captured.err());
  }

  @Test
  void laterNodesKeepTheSettingsThatAllHave() throws IOException {
    init(
        HOSTS, "--set=trefoil.resp.port=6379", "--set=trefoil.lease=5s", "--set=quarkus.x=a\\b #c");
    for (String node : List.of("a", "b.example", "c")) {
      String file = "nodes/" + node + "/config/application.properties";
      String added = "trefoil.health-port = 9000\ntrefoil.memory=" + node.length() + "G\n";
      Files.writeString(home.resolve("cluster/" + file), text(file) + added);
    }
    assertEquals(0, init("--set=trefoil.lease="), captured.err());
    assertEquals(0, init("--add=d=10.0.0.4", "--nodes-per-machine=2"), captured.err());
    init("--add=e=10.0.0.5");

    assertHas("nodes/a/config/application.properties", "resp.port=6379\n", "memory=1G\n");
    assertHas("nodes/d-2/config/application.properties", "resp.port=6380\n", "health-port=9001\n");
    String last = "nodes/e/config/application.properties";
    assertHas(last, "resp.port=6379\n", "health-port=9000\n", "x=a\\\\b \\#c\n");
    assertFalse(text(last).matches("(?s).*(lease|memory).*"), text(last));
  }

  @Test
  void aCopyThatHasMissedAChangeIsNamed() throws IOException {
    init(HOSTS);
    String old = text("tokens");
    Files.delete(home.resolve("cluster/nodes/c/tokens"));
    Files.writeString(home.resolve("cluster/nodes/c/tokens"), old);
    new TokenFile(home.resolve("cluster/tokens")).revoke("admin", "");

    assertEquals(0, init("--set=trefoil.cluster.await-restore=true"), captured.err());
    assertEquals(1, captured.err().lines().count(), captured.err());
    assertTrue(captured.err().contains("nodes/c/tokens differs from"), captured.err());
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

  @Test
  void theNodesOfAMachineShareAZoneButNoPortOrUnit() throws IOException {
    assertEquals(0, init(HOSTS, "--nodes-per-machine=2"), captured.err());

    assertHas("nodes/a-1/config/application.properties", "zone=a\n", "port=7400", "port=8443");
    assertHas("nodes/a-2/config/application.properties", "zone=a\n", "port=7401", "port=8444");
    assertHas("cluster.properties", "seeds=10.0.0.1:7400,b.example:7400,[fd00::3]:7400\n");
    assertHas("nodes/a-2/client.env", "NAME=a-2", "localhost:8444");
    assertHas(
        "nodes/a-2/trefoil-a-2.service",
        "User=trefoil\n",
        "StateDirectory=trefoil-a-2\n",
        "WorkingDirectory=/var/lib/trefoil-a-2\n");
    assertEquals(2, init("--add=a=10.0.0.9"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "trefoil.storage.sync=alway | trefoil.storage.sync",
        "trefoil.lease=10 minutes | trefoil.lease",
        "trefoil.resp.timeout=5m | between",
        "trefoil.resp.flush-all=ture | trefoil.resp.flush-all",
        "trefoil.memory=100M | at least",
        "trefoil.cluster.partitions=100 | power of two",
        "trefoil.eviction-delay=5s | longer than trefoil.lease",
        "trefoil.node.data-dir=~/data | only a shell",
        "trefoil.security.client-certificates=required | trefoil.tls.client-ca",
        "trefoil.peer.keys-file= | cannot remove",
        "trefoil.resp.port=8443 | would both be 8443",
        "trefoil.health-port=7399 | would both be 7400",
        "trefoil.node.data-dir=/data | would both be /data",
        "trefoil.cluster.replication=5 | at least 5 machines"
      })
  @Tag("slow")
  void aSettingWithWhichANodeWouldFailIsNotWritten(String setting, String cause)
      throws IOException {
    assertEquals(2, init(HOSTS, "--nodes-per-machine=2", "--set=" + setting));
    assertTrue(captured.err().contains(cause), captured.err());
    assertFalse(Files.exists(home.resolve("cluster")));

    assertEquals(0, init(HOSTS, "--nodes-per-machine=2"), captured.err());
    String before = text("nodes/a-1/config/application.properties");
    assertEquals(2, init("--set=trefoil.operations-log=true", "--set=" + setting));
    assertEquals(before, text("nodes/a-1/config/application.properties"));
  }

  @Test
  void aNodeKeepsItsMachineWhenItsZoneIsRenamed() throws IOException {
    assertEquals(0, init(HOSTS, "--nodes-per-machine=2"), captured.err());
    String file = "nodes/c-2/config/application.properties";
    Files.writeString(
        home.resolve("cluster").resolve(file), text(file).replace("zone=c", "zone=east"));

    assertHas(file, "trefoil.node.machine=c\n");
    assertEquals(0, init("--remove=c"), captured.err());
    assertFalse(Files.exists(home.resolve("cluster").resolve(file)));
    assertEquals(0, init("--set=trefoil.cluster.await-restore=true"), "two machines are left");
  }

  @Test
  void laterCertificatesKeepTheSharedNames() throws Exception {
    init(HOSTS, "--shared-names=store.example");
    init("--renew", "--shared-names=10.0.0.100");
    init("--renew");
    init("--add=d");
    init("--move=c=10.0.0.3");

    for (String node : List.of("a", "c", "d")) {
      assertTrue(namesOf(node).containsAll(List.of("store.example", "10.0.0.100")), node);
    }
  }

  @Test
  void aMoveChangesOneAddressEverywhereAndNothingElse() throws Exception {
    init("--hosts=a=10.0.0.1,b=110.0.0.1,c=10.0.0.11", "--nodes-per-machine=2");
    String own = "nodes/a-2/config/application.properties";
    Files.writeString(home.resolve("cluster/" + own), text(own) + "trefoil.memory=4G\n");
    assertEquals(0, init("--move=a=fd00::1"), captured.err());

    String seeds = "seeds=[fd00::1]:7400,110.0.0.1:7400,10.0.0.11:7400\n";
    assertHas("cluster.properties", seeds);
    assertHas(own, seeds, "advertise=fd00::1\n", "zone=a\n", "memory=4G");
    assertHas("nodes/c-1/config/application.properties", seeds, "advertise=10.0.0.11\n");
    assertHas("../trefoil/config", "= https://[fd00::1]:8443,https://[fd00::1]:8444,https://110.");
    assertEquals(List.of("a", "fd00:0:0:0:0:0:0:1", "localhost", "127.0.0.1"), namesOf("a-2"));
  }

  @Test
  void aNodeOfARehearsalListensOnlyAtItsOwnAddress() throws IOException {
    init("--hosts=a=127.0.1.1,b=127.0.1.2,c=127.0.1.3");
    assertEquals(0, init("--move=c=127.0.1.9"), captured.err());

    assertHas(
        "nodes/c/config/application.properties", "peer.host=127.0.1.9", "http.host=127.0.1.9");
    assertHas("nodes/c/client.env", "https://127.0.1.9:8443");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a,a",
        "a,../b",
        "a:7400",
        "a,,b",
        "10.0.0.300",
        "a=127.0.0.1,b",
        "a=0.0.0.0",
        "a,b --nodes-per-machine=2",
        "a --shared-names=store:443",
        "a_b",
        "a=b=c"
      })
  void wrongHostsLeaveNothingBehind(String hosts) throws IOException {
    assertEquals(2, init(("--hosts=" + hosts).split(" ")), captured.err());
    try (Stream<Path> all = Files.list(home)) {
      assertEquals(List.of(), all.toList());
    }
  }

  private int init(String... options) {
    CommandLine line = CommandRunner.of("init", captured.console());
    InitCommand command = line.getSubcommands().get("init").getCommand();
    variables.put("XDG_CONFIG_HOME", home.toString());
    command.environment = variables;
    Stream<String> first = Stream.of("init", "--dir=" + home.resolve("cluster"));
    return line.execute(Stream.concat(first, Stream.of(options)).toArray(String[]::new));
  }

  private void assertHas(String file, String... parts) throws IOException {
    for (String part : parts) {
      assertTrue(text(file).contains(part), part + " in " + text(file));
    }
  }

  private List<String> namesOf(String node) throws Exception {
    var own = NodeCertificate.read(text("nodes/" + node + "/node.pem")).chain().getFirst();
    return own.getSubjectAlternativeNames().stream().map(name -> (String) name.get(1)).toList();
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
