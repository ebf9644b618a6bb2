package io.trefoil.cli.backup.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.cli.access.TestCertificates;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.client.http.Tls;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemKeyCertOptions;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// Backups in S3 as providers run it. The SDK gets its settings from system properties here, which
/// come before the variables and files of whoever runs the test.
@Tag("slow")
@Isolated
class S3TargetTest {

  private static final Instant NOON = Instant.parse("2027-01-10T12:00:00Z");
  private static final SourceCluster SHOP = new SourceCluster("shop", "a".repeat(16), 1, "");
  private static final Duration LONG = Duration.ofMinutes(2);

  private final Properties before = System.getProperties();
  @AutoClose private final FakeS3 server = new FakeS3(Optional.empty());
  @TempDir private Path folder;
  @AutoClose private BackupTarget target;
  private Backups backups;

  S3TargetTest() throws IOException {}

  @BeforeEach
  void connect() throws IOException {
    System.setProperties((Properties) before.clone());
    System.setProperty("aws.disableEc2Metadata", "true");
    System.setProperty("aws.endpointUrlS3", "http://127.0.0.1:" + server.port());
    System.setProperty("aws.region", "us-east-1");
    System.setProperty("aws.accessKeyId", "tester");
    System.setProperty("aws.secretAccessKey", "not-a-real-secret");
    System.setProperty("aws.profile", "default");
    System.setProperty("aws.configFile", folder.resolve("config").toString());
    System.setProperty("aws.sharedCredentialsFile", folder.resolve("credentials").toString());
    target = BackupTarget.of("s3://vault", LONG);
    backups = new Backups(target);
  }

  @AfterEach
  void restoreTheProperties() {
    System.setProperties(before);
  }

  /// The server is also the proxy, so that the bucket's host name needs no lookup.
  @Test
  void theBucketGoesIntoTheHostNameIfTheVariableOrTheProfileSaysSo() throws IOException {
    server.needsBucketInHost = true;
    String endpoint = "http://localhost:" + server.port();
    System.setProperty("aws.endpointUrlS3", endpoint);
    System.setProperty("http.proxyHost", "127.0.0.1");
    System.setProperty("http.proxyPort", "" + server.port());
    var plain = Map.of("AWS_ENDPOINT_URL_S3", endpoint);
    var refusal = assertThrows(IOException.class, () -> putWith("first", plain));
    assertTrue(
        refusal.getMessage().endsWith("AWS_S3_ADDRESSING_STYLE=virtual"), refusal::getMessage);
    assertThrows(
        IOException.class, () -> putWith("first", Map.of("AWS_S3_ADDRESSING_STYLE", "vhost")));

    putWith("first", Map.of("AWS_S3_ADDRESSING_STYLE", "virtual"));
    Files.writeString(folder.resolve("config"), "[default]\ns3 =\n  addressing_style = virtual\n");
    putWith("second", plain);

    assertEquals(Set.of("first", "second"), server.objects().keySet());
  }

  private static void putWith(String name, Map<String, String> environment) throws IOException {
    try (var other = new S3Target("vault", "", LONG, environment)) {
      other.put(name, new byte[1]);
    }
  }

  @Test
  void retentionTakesAMissingObjectForDeleted() throws Exception {
    server.objects().remove(save(-3).folder() + Manifest.NAME);
    save(-2);

    backups.prune(save(0).manifest(), new RetentionPolicy(1, 0), _ -> {});

    assertEquals(List.of(name(0)), target.list(""));
  }

  @Test
  void aBucketIsFollowedToItsRegion() throws Exception {
    server.moveTo("eu-north-1");
    assertEquals(save(0), ForeignBackup.lastIn(backups.target()));
    assertEquals(Set.of("us-east-1", "eu-north-1"), server.regionsAsked());
  }

  @Test
  void aServerMayBeAwayForLessThanTheTimeout() throws Exception {
    server.leaveFor(8);
    assertEquals(save(0), ForeignBackup.lastIn(backups.target()));
  }

  @Test
  void aServerThatStaysAwayEndsTheRequestAtTheTimeout() throws IOException {
    server.leaveFor(3_600);
    try (var impatient = BackupTarget.of("s3://vault", Duration.ofSeconds(1))) {
      var error = assertThrows(InterruptedIOException.class, () -> impatient.list(""));
      assertTrue(error.getMessage().contains("within 1 s (--retry-timeout)"), error::getMessage);
    }
  }

  @Test
  void anArchivedBackupStopsOnlyARestoreThatWouldTakeIt() throws Exception {
    save(-9);
    server.refuse(name(-9), "InvalidObjectState");
    save(-1);
    Backup newest = save(0);

    backups.prune(newest.manifest(), new RetentionPolicy(1, 0), _ -> {});

    assertEquals(List.of(name(-9), name(0)), target.list(""));
    assertInstanceOf(Backups.Unreadable.class, backups.list().getFirst());
    assertEquals(newest, ForeignBackup.lastIn(backups.target()));
    server.refuse(name(0), "InvalidObjectState");
    var stop =
        assertThrows(CommandFailedException.class, () -> ForeignBackup.lastIn(backups.target()));
    assertTrue(stop.getMessage().contains("is archived"), stop::getMessage);
  }

  @Test
  void otherRefusalsStopARestore() throws Exception {
    save(-1);
    save(0);
    server.refuse(name(-1), "AccessDenied");
    assertFails("the credentials are wrong", () -> ForeignBackup.lastIn(backups.target()));
  }

  @Test
  void aPrivateAuthorityIsTrustedOnlyIfTheVariableNamesIt() throws Exception {
    var issued = TestCertificates.valid();
    var identity =
        new PemKeyCertOptions()
            .setCertValue(Buffer.buffer(issued.certificate()))
            .setKeyValue(Buffer.buffer(issued.key()))
            .getKeyManagerFactory(null);
    Path authority = Files.writeString(folder.resolve("ca.pem"), issued.authority());
    try (var secure = new FakeS3(Optional.of(Tls.context(identity.getKeyManagers(), null)))) {
      secure.objects().put("a", new byte[1]);
      System.setProperty("aws.endpointUrlS3", "https://localhost:" + secure.port());

      assertFails(
          ": the server's certificate is from an unknown authority; set AWS_CA_BUNDLE",
          () -> list(Map.of()));
      assertFails("AWS_CA_BUNDLE is wrong", () -> list(Map.of("AWS_CA_BUNDLE", authority + "x")));
      assertEquals(List.of("a"), list(Map.of("AWS_CA_BUNDLE", authority.toString())));
    }
  }

  @Test
  void theRegionOfAProfileCountsForAnotherServer() throws IOException {
    Files.writeString(folder.resolve("config"), "[default]\nregion = garage\n");
    server.moveTo("garage");
    assertEquals(
        List.of(), list(Map.of("AWS_ENDPOINT_URL", System.getProperty("aws.endpointUrlS3"))));
    assertEquals(Set.of("garage"), server.regionsAsked());
  }

  private static List<String> list(Map<String, String> environment) throws IOException {
    try (var other = new S3Target("vault", "", LONG, environment)) {
      return other.list("");
    }
  }

  private static void assertFails(String cause, Executable request) {
    String message = assertThrows(IOException.class, request).getMessage();
    assertTrue(message.contains(cause), message);
  }

  private Backup save(int days) throws IOException, InterruptedException {
    BackupHistory history = backups.historyOfNext(List.of());
    try (var writer = new BackupWriter(target, SHOP, NOON.plus(Duration.ofDays(days)), history)) {
      return writer.finish("", 1, 1);
    }
  }

  private static String name(int days) {
    return Backups.nameOf(NOON.plus(Duration.ofDays(days)), SHOP);
  }
}
