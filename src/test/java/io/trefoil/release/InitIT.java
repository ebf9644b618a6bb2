package io.trefoil.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.WaitLimit;
import io.trefoil.processes.cluster.Packaged;
import io.trefoil.processes.cluster.SplitNetwork;
import io.trefoil.runtime.access.NodeCertificate;
import io.trefoil.runtime.view.Release;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Init, copy, start: machines without DNS, which are network namespaces. Then a fourth one, and a
/// renewal of the certificates.
class InitIT {

  private static final int TLS_PORT = 8443;

  @TempDir private Path folder;

  private final List<Process> nodes = new ArrayList<>();
  private SplitNetwork network;

  @BeforeEach
  void connect() {
    String skipReason = SplitNetwork.skipReason();
    Assumptions.assumeTrue(skipReason.isEmpty(), skipReason);
    network = new SplitNetwork(4);
  }

  @AfterEach
  void stop() {
    nodes.forEach(node -> node.destroyForcibly().onExit().join());
    if (network != null) {
      network.close();
    }
  }

  @Test
  void aSecureClusterTakesThreeStepsAndStaysSecure() throws Exception {
    type("init --hosts " + host(1) + "," + host(2) + "," + host(3));
    for (int node = 1; node <= 3; node++) {
      copyAndStart(node);
    }
    type("await-stable --wait 300 --context trefoil");
    assertEquals(3, run("export XDG_STATE_HOME=$PWD && " + on(1), "get greeting"), said());
    assertTrue(said().contains("add --context trefoil"), said());
    type("put greeting hello --context trefoil " + WaitLimit.OPTION);
    assertThrows(ConnectException.class, () -> new Socket(network.address(1), 8080).close());

    type("init --add " + host(4));
    copyAndStart(4);
    String fourth = " --context trefoil -e " + network.address(4) + ":" + TLS_PORT;
    Awaitility.await().until(() -> run("", "get greeting" + fourth) == 0);
    type("await-stable --wait 300" + fourth);
    assertTrue(type("cluster" + fourth).contains(Release.VERSION));

    aRenewalCutsNoConnection();
    assertEquals(
        0, run(on(2) + "env $(grep -v '^#' client.env) ", "prepare-stop --wait 300"), said());
  }

  private void aRenewalCutsNoConnection() throws Exception {
    try (SSLSocket open = connection()) {
      Certificate old = open.getSession().getPeerCertificates()[0];
      type("init --renew");
      Files.copy(
          folder.resolve("trefoil-cluster/nodes/m1/node.pem"),
          folder.resolve("m1/node.pem"),
          StandardCopyOption.REPLACE_EXISTING);
      // A handshake that fails ends the wait with its exception.
      Awaitility.await()
          .pollInterval(Duration.ofMillis(1))
          .until(
              () -> {
                assertAnswers(open);
                try (SSLSocket next = connection()) {
                  return !next.getSession().getPeerCertificates()[0].equals(old);
                }
              });
      assertAnswers(open);
    }
  }

  private static void assertAnswers(SSLSocket socket) throws IOException {
    socket
        .getOutputStream()
        .write("HEAD / HTTP/1.1\r\nHost: m1\r\n\r\n".getBytes(StandardCharsets.UTF_8));
    var head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int next = socket.getInputStream().read();
      assertNotEquals(-1, next, "the connection was closed");
      head.append((char) next);
    }
  }

  private SSLSocket connection() throws Exception {
    KeyStore trusted = KeyStore.getInstance("JKS");
    trusted.load(null, null);
    String authority = Files.readString(folder.resolve("trefoil-cluster/ca.crt"));
    trusted.setCertificateEntry("ca", NodeCertificate.certificatesIn(authority).getFirst());
    var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(trusted);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(null, trust.getTrustManagers(), null);
    var socket = (SSLSocket) tls.getSocketFactory().createSocket(network.address(1), TLS_PORT);
    socket.startHandshake();
    return socket;
  }

  private String host(int node) {
    return "m" + node + "=" + network.address(node);
  }

  /// The beginning of a command that runs on a node's machine, in its folder.
  private String on(int node) {
    return "cd m%d && exec %s ".formatted(node, String.join(" ", network.inside(node)));
  }

  private void copyAndStart(int node) throws IOException {
    String shell =
        "cd '%s' && cp -R trefoil-cluster/nodes/m%d . && %s\"$@\""
            .formatted(folder, node, on(node));
    Path log = folder.resolve("m" + node + ".log");
    nodes.add(Packaged.startIn(shell, log, folder.resolve("m" + node + ".err"), List.of("serve")));
  }

  private String type(String arguments) throws Exception {
    assertEquals(0, run("", arguments), said());
    return Files.readString(folder.resolve("out"));
  }

  private int run(String before, String arguments) throws Exception {
    String shell =
        "cd '%s' && export XDG_CONFIG_HOME=$PWD && %s\"$@\" %s"
            .formatted(folder, before, arguments);
    return Packaged.startIn(shell, folder.resolve("out"), folder.resolve("err"), List.of())
        .waitFor();
  }

  private String said() throws IOException {
    return Files.readString(folder.resolve("err"));
  }
}
