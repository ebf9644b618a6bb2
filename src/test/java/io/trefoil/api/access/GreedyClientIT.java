package io.trefoil.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.Ports;
import io.trefoil.WaitLimit;
import io.trefoil.processes.cluster.RunningCluster;
import io.trefoil.resp.RawResp;
import io.trefoil.runtime.access.TokenTable;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// One client tries to use up the memory of a node with the default heap. No request of another
/// client fails, and the node tells its operator.
@Timeout(900)
class GreedyClientIT {

  private static final int MIB = 1 << 20;

  /// With a MiB for each, this is twice the largest budget.
  private static final int CONNECTIONS = 100;

  @TempDir private static Path folder;
  private static RunningCluster cluster;
  private static HttpClient http;
  private static int tlsPort;

  private final List<Socket> held = new ArrayList<>();

  @BeforeAll
  static void start() throws Exception {
    String lines =
        "admin operator %s\nshop writer:orders/ %s\n"
            .formatted(TokenTable.hash("admin"), TokenTable.hash("shop"));
    TlsTest.WithTls.makeCertificate();
    tlsPort = Ports.free(1, 1);
    cluster =
        RunningCluster.start(
            1,
            folder,
            "trefoil.security.tokens=" + Files.writeString(folder.resolve("tokens"), lines),
            "trefoil.limits.operations-per-second=100",
            "quarkus.http.ssl-port=" + tlsPort,
            "quarkus.http.insecure-requests=enabled",
            "trefoil.tls.cert=" + TlsTest.CERTIFICATE.toAbsolutePath(),
            "trefoil.tls.key=" + TlsTest.KEY.toAbsolutePath());
    http = HttpClient.newHttpClient();
    ask("PUT", "/v1/kv/orders/large", MIB);
    ask("PUT", "/v1/kv/small", 1);
  }

  @AfterAll
  static void stop() throws Exception {
    http.close();
    cluster.close();
  }

  @AfterEach
  void endAttack() throws IOException {
    for (Socket socket : held) {
      socket.close();
    }
  }

  /// Each connection asks many times: the rate limit refuses most requests, and on loopback the
  /// kernel takes the first megabytes.
  @ParameterizedTest
  @CsvSource({
    "/q/swagger-ui/swagger-ui-bundle.js, '',   10,  false, unauthenticated-memory",
    "/q/swagger-ui/swagger-ui-bundle.js, '',   30,  false, unauthenticated-memory",
    "/q/swagger-ui/swagger-ui-bundle.js, '',   150, false, unauthenticated-memory",
    "/q/swagger-ui/swagger-ui-bundle.js, '',   33,  true,  unauthenticated-memory",
    "/v1/kv/orders/large,                shop, 60,  false, answer-memory"
  })
  void unreadAnswersHarmNobodyElse(
      String path, String token, int perSecond, boolean tls, String limit) throws Exception {
    attack((head("GET", path, token) + "\r\n").repeat(40), perSecond, tls, limit);
  }

  @ParameterizedTest
  @CsvSource({"POST, /v1/kv:batch", "PUT, /v1/kv/orders/stalled"})
  void stalledUploadsHarmNobodyElse(String method, String path) throws Exception {
    String head = head(method, path, "shop") + "Content-Length: " + MIB + "\r\n\r\n";
    attack(head + " ".repeat(MIB - 1), 60, false, "request-memory");
  }

  /// Neighbouring reads pass the rate limit together or not at all. Without the PINGs between them,
  /// that limit could stop the attack before it has used up any memory.
  @Test
  void theSameHoldsForTheRedisProtocol() throws Exception {
    String reads = RawResp.encode("AUTH shop" + "; GET orders/large; PING".repeat(40));
    attack(reads, 60, trustingTheNode(), cluster.respPort(1), "answer-memory");
    String write = RawResp.encode("AUTH shop; SET orders/stalled " + "x".repeat(MIB));
    attack(write.substring(0, MIB), 60, trustingTheNode(), cluster.respPort(1), "request-memory");
  }

  /// The limit is 100 a second. A busy machine only makes it take longer.
  @ParameterizedTest
  @CsvSource({
    "/v1/cluster/keys/small",
    "/v1/snapshots/5f1c9e0a77b3d2142a40000000000001?to=0",
    "/v1/watch?key=small&wait=1s"
  })
  void requestsBesideReadsAndWritesHaveARateToo(String path) throws Exception {
    long begun = System.nanoTime();
    try (var clients = Executors.newFixedThreadPool(8)) {
      Callable<String> request = () -> ask("GET", path, 0);
      for (var answer : clients.invokeAll(Collections.nCopies(300, request))) {
        answer.get();
      }
    }
    assertTrue(System.nanoTime() - begun > TimeUnit.MILLISECONDS.toNanos(2_800));
  }

  @Test
  void valuesThatAWatchRepeatsCountAgainstTheRate() throws Exception {
    String poll = "/v1/watch?prefix=watched/&values=true&wait=30s";
    String position = new JsonObject(ask("GET", poll, 0)).getString("position");
    for (int i = 0; i < 50; i++) {
      ask("PUT", "/v1/kv/watched/" + i, 1);
    }

    long begun = System.nanoTime();
    int values = 0;
    while (values < 400) {
      var answer = new JsonObject(ask("GET", poll + "&since=" + position, 0));
      assertTrue(answer.getBoolean("resumed"));
      values += answer.getJsonArray("changes").size();
    }

    assertTrue(System.nanoTime() - begun > TimeUnit.MILLISECONDS.toNanos(2_800));
  }

  private static String head(String method, String path, String token) {
    return method
        + " "
        + path
        + " HTTP/1.1\r\nHost: localhost\r\n"
        + (token.isEmpty() ? "" : "Authorization: Bearer " + token + "\r\n");
  }

  private void attack(String request, int perSecond, boolean tls, String limit) throws Exception {
    SocketFactory sockets = tls ? trustingTheNode() : SocketFactory.getDefault();
    int port = tls ? tlsPort : URI.create(cluster.endpoints(1)).getPort();
    attack(request, perSecond, sockets, port, limit);
  }

  private void attack(String request, int perSecond, SocketFactory sockets, int port, String limit)
      throws Exception {
    double before = refusals(limit);
    try (var attacker = Executors.newSingleThreadScheduledExecutor()) {
      var sent =
          IntStream.range(0, CONNECTIONS)
              .mapToObj(
                  i ->
                      attacker.schedule(
                          () -> send(sockets, port, request),
                          i * 1_000L / perSecond,
                          TimeUnit.MILLISECONDS))
              .toList();
      Awaitility.await()
          .atMost(WaitLimit.MAX_WAIT)
          .until(
              () -> {
                ask("GET", "/v1/kv/small", 0);
                ask("GET", "/v1/kv/orders/large", 0);
                ask("GET", "/v1/kv?values=true", 0);
                ask("GET", "/v1/cluster", 0);
                ask("PUT", "/v1/kv/written", MIB);
                return sent.getLast().isDone() && refusals(limit) > before;
              });
    }
    Awaitility.await()
        .atMost(WaitLimit.MAX_WAIT)
        .until(() -> cluster.log(1).contains("at the limit '" + limit + "'"));
  }

  private Socket send(SocketFactory sockets, int port, String request) throws IOException {
    Socket socket = sockets.createSocket();
    held.add(socket);
    socket.setReceiveBufferSize(2048);
    socket.connect(new InetSocketAddress("127.0.0.1", port));
    socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
    return socket;
  }

  private static double refusals(String limit) throws Exception {
    String name = "trefoil_refusals_total{reason=\"" + limit + "\"} ";
    return ask("GET", "/q/metrics", 0)
        .lines()
        .filter(line -> line.startsWith(name))
        .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
        .sum();
  }

  /// A request of the other client, which must succeed.
  private static String ask(String method, String path, int bytes) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(cluster.endpoints(1) + path))
            .header("Authorization", "Bearer admin")
            .header(WaitLimit.HEADER, WaitLimit.DEADLINE)
            .method(method, BodyPublishers.ofByteArray(new byte[bytes]))
            .build();
    HttpResponse<String> answer = http.send(request, BodyHandlers.ofString());
    assertEquals(2, answer.statusCode() / 100, () -> method + " " + path + ": " + answer.body());
    return answer.body();
  }

  private static SocketFactory trustingTheNode() throws Exception {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    try (var pem = Files.newInputStream(TlsTest.CERTIFICATE)) {
      store.setCertificateEntry(
          "node", CertificateFactory.getInstance("X.509").generateCertificate(pem));
    }
    var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context.getSocketFactory();
  }
}
