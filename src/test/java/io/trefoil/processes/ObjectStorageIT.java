package io.trefoil.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.Ports;
import io.trefoil.Programs;
import io.trefoil.WaitLimit;
import io.trefoil.cli.TestConsole;
import io.trefoil.processes.cluster.Packaged;
import io.trefoil.processes.cluster.Retrying;
import io.trefoil.processes.cluster.SingleNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/// The packaged program keeps backups in a real S3 server, SeaweedFS.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ObjectStorageIT {

  private static final String SECRET = "not-a-real-secret";

  /// Enough for three files.
  private static final int RECORDS = 20;

  private final TestConsole console = new TestConsole();
  private Path folder;
  private Process server;
  private SingleNode node;
  private int port;

  private record Result(int exitCode, String output) {

    void assertIs(int expected, String text) {
      assertTrue(exitCode == expected && output.contains(text), toString());
    }
  }

  @BeforeAll
  void start(@TempDir Path temporary) throws Exception {
    folder = temporary;
    String weed = Programs.onPath("weed").toString();
    port = Ports.free(8, 1);
    List<String> command =
        new ArrayList<>(
            List.of(
                weed,
                "server",
                "-ip=127.0.0.1",
                "-dir=" + folder,
                "-s3",
                "-s3.port.iceberg=0",
                "-master.volumeSizeLimitMB=64",
                "-volume.max=100",
                "-volume.minFreeSpace=0"));
    int next = port;
    for (String part : List.of("s3", "master", "volume", "filer")) {
      command.add("-%s.port=%d".formatted(part, next++));
      command.add("-%s.port.grpc=%d".formatted(part, next++));
    }
    var builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("weed.log").toFile());
    builder
        .environment()
        .putAll(Map.of("AWS_ACCESS_KEY_ID", "tester", "AWS_SECRET_ACCESS_KEY", SECRET));
    server = builder.start();
    node =
        new SingleNode(
            Files.createDirectory(folder.resolve("node")), "-Dtrefoil.cluster.partitions=64");
    node.awaitReady();
    load();
    Awaitility.await().atMost(WaitLimit.MAX_WAIT).ignoreExceptions().until(this::createBucket);
  }

  private boolean createBucket() {
    try (S3Client s3 =
        S3Client.builder()
            .endpointOverride(URI.create("http://127.0.0.1:" + port))
            .region(Region.US_EAST_1)
            .forcePathStyle(true)
            .credentialsProvider(() -> AwsBasicCredentials.create("tester", SECRET))
            .build()) {
      if (s3.listBuckets().buckets().isEmpty()) {
        s3.createBucket(bucket -> bucket.bucket("vault"));
      }
      s3.putObject(
          put -> put.bucket("vault").key("shop/notes.txt"),
          RequestBody.fromBytes(new byte[1 << 16]));
      return true;
    }
  }

  private void load() throws IOException {
    var random = new Random(1);
    byte[] value = new byte[750_000];
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < RECORDS; i++) {
      random.nextBytes(value);
      lines.add("key/" + i + "\t" + Base64.getEncoder().encodeToString(value));
    }
    Files.write(folder.resolve("records.tsv"), lines);
    atNode("delete", "--all");
    atNode("load", folder + "/records.tsv", Retrying.OPTION);
  }

  @AfterAll
  void stop() {
    if (server != null) {
      server.destroyForcibly().onExit().join();
    }
    if (node != null) {
      node.close();
    }
  }

  @Test
  void backupsAreStoredPrunedAndRestored() throws Exception {
    run("", "backup", "s3://vault/shop/", "--keep=1").assertIs(0, "saved 20 records");
    run("", "backup", "s3://vault/shop", "--keep=1")
        .assertIs(0, "Deleted the backup s3://vault/shop/2");
    Result list = run("", "restore", "s3://vault/shop", "--list");
    assertEquals(2, list.output.lines().count(), list.output);
    atNode("delete", "--all");

    run("", "restore", "s3://vault/shop", Retrying.OPTION).assertIs(0, "20 records written");

    atNode("load", folder + "/records.tsv", "--verify-only", Retrying.OPTION);
  }

  @Test
  void badTargetsAreNamed() throws Exception {
    run("", "backup", "s3://missing/x").assertIs(1, "the bucket does not exist");
    run("", "restore", "s3://vault/nothing").assertIs(2, "holds no finished backup");
    run("AWS_SECRET_ACCESS_KEY=wrong", "backup", "s3://vault/x")
        .assertIs(1, "the credentials are wrong");
    run("AWS_SECRET_ACCESS_KEY=", "backup", "s3://vault/x")
        .assertIs(1, "no credentials were found");
  }

  /// With a host name, the SDK would take the bucket for a part of that name.
  @Test
  void aProfileMayNameTheServerButNotASingleSignOn() throws Exception {
    String profiles =
        """
        [default]
        region = us-east-1
        endpoint_url = http://localhost:%d
        [profile work]
        sso_account_id = 123456789012
        sso_role_name = backup
        sso_region = us-east-1
        sso_start_url = http://127.0.0.1:1
        """
            .formatted(port);
    String config = "AWS_CONFIG_FILE=" + Files.writeString(folder.resolve("profiles"), profiles);
    run(
            config + "; unset AWS_PROFILE AWS_ENDPOINT_URL AWS_ENDPOINT_URL_S3",
            "backup",
            "s3://vault/p")
        .assertIs(0, "saved 20 records");
    run(config + " AWS_PROFILE=work AWS_SECRET_ACCESS_KEY=", "backup", "s3://vault/x")
        .assertIs(1, "the AWS SDK says: To use Sso");
  }

  /// The SDK loads the classes for a role by their names, which a native executable must know.
  @Test
  void aRoleIsAskedForAtTheTokenService() throws Exception {
    String variables =
        "AWS_SECRET_ACCESS_KEY= AWS_ROLE_ARN=arn:aws:iam::123456789012:role/backup AWS_REGION=us-east-1"
            + " AWS_ENDPOINT_URL_STS=http://127.0.0.1:1 AWS_WEB_IDENTITY_TOKEN_FILE="
            + Files.writeString(folder.resolve("identity"), "token");
    run(variables, "backup", "s3://vault/x").assertIs(1, "Connection refused");
  }

  @Test
  void aServerThatStopsAnsweringEndsTheBackup() throws Exception {
    signal("STOP");
    try {
      run("", "backup", "s3://vault/frozen", "--retry-timeout=0")
          .assertIs(1, "did not answer within 10 s");
    } finally {
      signal("CONT");
    }
  }

  private void signal(String name) throws Exception {
    assertEquals(
        0, new ProcessBuilder("sh", "-c", "kill -" + name + " " + server.pid()).start().waitFor());
  }

  private void atNode(String... arguments) {
    String[] all =
        Stream.concat(Stream.of(arguments), Stream.of("-e=" + node.endpoint()))
            .toArray(String[]::new);
    assertEquals(0, Retrying.run(console, all), console::err);
  }

  /// @param variables override the usual ones
  private Result run(String variables, String... arguments) throws Exception {
    String shell =
        ("export AWS_ENDPOINT_URL_S3=http://127.0.0.1:%d AWS_ACCESS_KEY_ID=tester AWS_SECRET_ACCESS_KEY=%s"
                + " AWS_EC2_METADATA_DISABLED=true AWS_SHARED_CREDENTIALS_FILE=/dev/null %s; exec \"$@\"")
            .formatted(port, SECRET, variables);
    List<String> all = new ArrayList<>(List.of(arguments));
    all.add("-e=" + node.endpoint());
    Path out = folder.resolve("command.out");
    Path err = folder.resolve("command.err");
    int exitCode = Packaged.startIn(shell, out, err, all).waitFor();
    return new Result(exitCode, Files.readString(out) + Files.readString(err));
  }
}
