package io.trefoil.quarkus.deployment;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.testkit.TrefoilCluster;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;

/** A node with a self-signed certificate, and a token that may write under {@code orders/}. */
final class SecuredNode {
  static final String TOKEN = "0123456789abcdef0123456789abcdef";
  static final Path FOLDER = Path.of("target/secured").toAbsolutePath();

  private final int port = assertDoesNotThrow(SecuredNode::freePort);
  private final TrefoilCluster cluster =
      TrefoilCluster.of(1)
          .withSetting("trefoil.tls.cert", FOLDER + "/node.crt")
          .withSetting("trefoil.tls.key", FOLDER + "/node.key")
          .withSetting("trefoil.security.tokens", FOLDER + "/tokens")
          .withSetting("quarkus.http.ssl-port", Integer.toString(port));

  String endpoint() {
    return "https://127.0.0.1:" + port;
  }

  void start() {
    assertDoesNotThrow(SecuredNode::writeFiles);
    cluster.start();
  }

  void close() {
    cluster.close();
  }

  private static int freePort() throws IOException {
    try (var socket = new ServerSocket(0)) {
      return socket.getLocalPort();
    }
  }

  private static void writeFiles() throws Exception {
    Files.createDirectories(FOLDER);
    byte[] hash =
        MessageDigest.getInstance("SHA-256").digest(TOKEN.getBytes(StandardCharsets.UTF_8));
    Files.writeString(
        FOLDER.resolve("tokens"), "shop writer:orders/ " + HexFormat.of().formatHex(hash) + "\n");
    Files.writeString(FOLDER.resolve("shop.token"), TOKEN);
    String openssl =
        "openssl req -x509 -newkey rsa:2048 -nodes -keyout node.key -out node.crt"
            + " -subj /CN=node -addext subjectAltName=IP:127.0.0.1";
    assertEquals(
        0, new ProcessBuilder(openssl.split(" ")).directory(FOLDER.toFile()).start().waitFor());
  }
}
