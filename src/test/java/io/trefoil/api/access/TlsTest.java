package io.trefoil.api.access;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.QuarkusTestProfile;
import io.quarkus.test.junit.TestProfile;
import io.trefoil.WaitLimit;
import io.trefoil.api.ApiTest;
import io.trefoil.api.FakeNode;
import io.trefoil.cli.TestConsole;
import io.trefoil.cli.access.TestCertificates;
import io.trefoil.resp.RawResp;
import io.trefoil.runtime.FakeFacade;
import io.trefoil.runtime.access.NodeCertificate;
import io.vertx.core.Vertx;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import org.eclipse.microprofile.config.ConfigProvider;
import org.junit.jupiter.api.Test;

/// A node with the settings for TLS that docs/operations/security.md names. It has a certificate of
/// its own, and trusts clients with the same one.
@QuarkusTest
@TestProfile(TlsTest.WithTls.class)
class TlsTest extends ApiTest {

  private static final Path FOLDER = Path.of("target/test-nodes/tls");
  static final Path CERTIFICATE = FOLDER.resolve("node.crt");
  static final Path KEY = FOLDER.resolve("node.key");

  /// Both in one file, as the command line wants them.
  private static final Path IDENTITY = FOLDER.resolve("client.pem");

  private static final String PASSWORD = "secret";

  @Inject Vertx vertx;
  @Inject MeterRegistry meters;

  private final TestConsole captured = new TestConsole();

  static int port() {
    return ConfigProvider.getConfig().getValue("quarkus.http.test-ssl-port", Integer.class);
  }

  private static String address() {
    return "https://localhost:" + port();
  }

  /// Runs a command with the right certificates.
  private int run(String... command) {
    return runAs(IDENTITY, command);
  }

  private int runAs(Path identity, String... command) {
    var all = new ArrayList<>(List.of(command));
    all.addAll(List.of("-e", address(), "--ca", "" + CERTIFICATE, "--cert", "" + identity));
    all.add(WaitLimit.OPTION);
    return captured.run(all.toArray(String[]::new));
  }

  /// The replies of the Redis port.
  ///
  /// @param identity null for none
  private String resp(Path identity, String commands) throws Exception {
    KeyManager[] own =
        identity == null
            ? null
            : new PemKeyCertOptions()
                .setCertPath("" + identity)
                .setKeyPath("" + identity)
                .getKeyManagerFactory(vertx)
                .getKeyManagers();
    var trusted = new PemTrustOptions().addCertPath("" + CERTIFICATE).getTrustManagerFactory(vertx);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(own, trusted.getTrustManagers(), null);
    try (var client =
        new RawResp(tls.getSocketFactory().createSocket("localhost", ClientProtocol.respPort()))) {
      return client.ask(commands);
    } catch (IOException _) {
      return RawResp.CLOSED;
    }
  }

  @Test
  void theRedisPortHasTheSameRules() throws Exception {
    String large = "x".repeat(1 << 20);
    assertTrue(
        ("+OK; " + large + "; +OK; " + RawResp.CLOSED)
            .equals(resp(IDENTITY, "SET k " + large + "; GET k; QUIT; PING")));
    assertEquals(RawResp.CLOSED, resp(null, "PING"));
    try (var plain = new RawResp(ClientProtocol.respPort())) {
      assertEquals(RawResp.CLOSED, plain.ask("PING"));
    }
  }

  @Test
  void theCommandLineTrustsTheCertificateIfTold() {
    String endpoint = address();
    assertEquals(3, captured.run("put", "k", "v", "-e", endpoint), captured.err());
    assertTrue(captured.err().contains("check --ca and --cert"), captured.err());
    assertEquals(2, captured.run("put", "k", "v", "-e", endpoint, "--ca", "pom.xml"));
    assertTrue(captured.err().contains("pom.xml has no certificate"), captured.err());
    assertEquals(0, run("put", "k", "v"), captured.err());
    assertEquals(0, run("get", "k"), captured.err());
    assertEquals("v", captured.out().strip());
  }

  @Test
  void aClientWithoutACertificateIsRefused() {
    assertEquals(3, captured.run("get", "k", "-e", address(), "--ca", "" + CERTIFICATE));
    assertTrue(captured.err().contains("certificate_required"), captured.err());
  }

  @Test
  void plainHttpGetsNoAnswer() {
    String plain = "http://localhost:" + port();
    assertEquals(3, captured.run("get", "k", "-e", plain), captured.err());
    assertTrue(captured.err().contains("closed the connection"), captured.err());
  }

  @Test
  void largeValuesPassToo() throws IOException {
    byte[] value = new byte[1 << 20];
    Path file = Files.write(FOLDER.resolve("large"), value);
    assertEquals(0, run("put", "large", "--file", file.toString()), captured.err());
    assertEquals(0, run("get", "large"), captured.err());
    assertArrayEquals(value, captured.outBytes());
  }

  /// The new certificate is that of clients, too. The old one no longer counts.
  @Test
  void changedFilesCountWithoutARestart() throws Exception {
    assertEquals(0, run("put", "k", "v"), captured.err());
    Path old = FOLDER.resolve("old.pem");
    Files.copy(IDENTITY, old, StandardCopyOption.REPLACE_EXISTING);
    WithTls.makeCertificate();
    await().atMost(WaitLimit.MAX_WAIT).until(() -> run("get", "k") == 0);
    assertEquals(3, runAs(old, "get", "k"), captured.err());
    await().atMost(WaitLimit.MAX_WAIT).until(() -> resp(IDENTITY, "GET k").equals("v"));
    assertEquals(RawResp.CLOSED, resp(old, "GET k"));
  }

  @Test
  void anAddressWithoutASchemeMeansTls() {
    String bare = "localhost:" + port();
    int code =
        captured.run(
            "put",
            "k",
            "v",
            "-e",
            bare,
            "--ca",
            "" + CERTIFICATE,
            "--cert",
            "" + IDENTITY,
            WaitLimit.OPTION);
    assertEquals(0, code, captured.err());
  }

  @Test
  void aKeyThatDoesNotFitLeavesTheOldOneInUse() throws Exception {
    String key = Files.readString(KEY);
    Gauge failed = meters.get("trefoil.reload.failed").tag("setting", "trefoil.tls.cert").gauge();
    try {
      Files.writeString(KEY, TestCertificates.valid().key());
      await().atMost(WaitLimit.MAX_WAIT).until(() -> failed.value() == 1);
      assertEquals(0, run("put", "k", "v"), captured.err());
    } finally {
      Files.writeString(KEY, key);
    }
    await().atMost(WaitLimit.MAX_WAIT).until(() -> failed.value() == 0);
    assertEquals(
        NodeCertificate.read(Files.readString(IDENTITY)).end().getEpochSecond(),
        meters.get("trefoil.certificate.expiry").gauge().value());
  }

  /// A fake node with a certificate for localhost.
  public static final class WithTls implements QuarkusTestProfile {

    @Override
    public Map<String, String> getConfigOverrides() {
      // Quarkus asks for the settings more than once.
      if (Files.notExists(IDENTITY)) {
        makeCertificate();
      }
      Map<String, String> settings = new HashMap<>(new FakeNode().getConfigOverrides());
      settings.put("trefoil.tls.cert", CERTIFICATE.toString());
      settings.put("trefoil.tls.key", KEY.toString());
      settings.put("trefoil.tls.client-ca", CERTIFICATE.toString());
      settings.put("trefoil.security.client-certificates", "required");
      settings.put("quarkus.http.test-ssl-port", "0");
      settings.put("trefoil.resp.port", "0");
      return settings;
    }

    @Override
    public Set<Class<?>> getEnabledAlternatives() {
      return Set.of(FakeFacade.class);
    }

    static void makeCertificate() {
      Path store = FOLDER.resolve("node.p12");
      try {
        Files.createDirectories(FOLDER);
        Files.deleteIfExists(store);
        keytool(
            "-genkeypair -alias node -keyalg EC -validity 3650 -dname CN=localhost"
                + " -ext SAN=dns:localhost -storetype PKCS12 -storepass "
                + PASSWORD
                + " -keystore "
                + store);
        KeyStore keys = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(store)) {
          keys.load(in, PASSWORD.toCharArray());
        }
        String certificate = pem("CERTIFICATE", keys.getCertificate("node").getEncoded());
        String key = pem("PRIVATE KEY", keys.getKey("node", PASSWORD.toCharArray()).getEncoded());
        Files.writeString(CERTIFICATE, certificate);
        Files.writeString(KEY, key);
        Files.writeString(IDENTITY, certificate + key);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException(e);
      }
    }

    private static void keytool(String arguments) throws IOException {
      var command = new ArrayList<String>();
      command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
      command.addAll(List.of(arguments.split(" ")));
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      String said = new String(process.getInputStream().readAllBytes());
      if (process.onExit().join().exitValue() != 0) {
        throw new IOException(said);
      }
    }

    private static String pem(String kind, byte[] bytes) {
      String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes);
      return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n".formatted(kind, text);
    }
  }
}
