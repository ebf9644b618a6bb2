package io.trefoil.cli.backup.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;

/// An S3 server on the loopback interface, with the bucket `vault`. Like Google's, it answers 404
/// to the deletion of a missing object.
final class FakeS3 implements AutoCloseable {

  private static final Pattern PREFIX = Pattern.compile("prefix=([^&]*)");

  private final HttpServer server;
  private final Map<String, byte[]> objects = new ConcurrentSkipListMap<>();
  private final Map<String, String> refusals = new ConcurrentHashMap<>();
  private final Set<String> regionsAsked = ConcurrentHashMap.newKeySet();
  private volatile String region = "us-east-1";
  private volatile long backAt = System.nanoTime();

  FakeS3(Optional<SSLContext> tls) throws IOException {
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    server = tls.isPresent() ? HttpsServer.create(address, 0) : HttpServer.create(address, 0);
    tls.ifPresent(it -> ((HttpsServer) server).setHttpsConfigurator(new HttpsConfigurator(it)));
    server.createContext("/", this::handle);
    server.start();
  }

  int port() {
    return server.getAddress().getPort();
  }

  Map<String, byte[]> objects() {
    return objects;
  }

  /// The regions for which requests were signed.
  Set<String> regionsAsked() {
    return regionsAsked;
  }

  /// From now on, reading an object of this folder gets 403 with an error code.
  void refuse(String folder, String code) {
    refusals.put(folder, code);
  }

  /// From now on, requests for other regions are redirected as Amazon does.
  void moveTo(String other) {
    region = other;
  }

  /// Whether it refuses a bucket in the path.
  volatile boolean needsBucketInHost;

  /// For this time, connections are closed without an answer.
  void leaveFor(int seconds) {
    backAt = System.nanoTime() + seconds * 1_000_000_000L;
  }

  @Override
  public void close() {
    server.stop(0);
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] body = exchange.getRequestBody().readAllBytes();
      if (System.nanoTime() - backAt < 0) {
        return;
      }
      String asked = exchange.getRequestHeaders().getFirst("Authorization").split("/", -1)[2];
      regionsAsked.add(asked);
      String path = exchange.getRequestURI().getPath();
      boolean isInHost = exchange.getRequestHeaders().getFirst("Host").startsWith("vault.");
      path = isInHost ? "/vault" + path : path;
      if (needsBucketInHost && !isInHost) {
        fail(exchange, 403, "SecondLevelDomainForbidden");
      } else if (!path.startsWith("/vault")) {
        fail(exchange, 404, "NoSuchBucket");
      } else if (!asked.equals(region)) {
        exchange.getResponseHeaders().set("x-amz-bucket-region", region);
        fail(exchange, 301, "PermanentRedirect");
      } else {
        serve(exchange, path.replaceFirst("/vault/?", ""), body);
      }
    }
  }

  private void serve(HttpExchange exchange, String key, byte[] body) throws IOException {
    String method = exchange.getRequestMethod();
    String refusal = refusals.get(key.split("/", -1)[0]);
    if (key.isEmpty()) {
      answer(exchange, 200, listing(exchange.getRequestURI().getQuery()));
    } else if (method.equals("PUT")) {
      objects.put(key, body);
      answer(exchange, 200, new byte[0]);
    } else if (!objects.containsKey(key)) {
      fail(exchange, 404, "NoSuchKey");
    } else if (method.equals("DELETE")) {
      objects.remove(key);
      answer(exchange, 204, new byte[0]);
    } else if (refusal != null) {
      fail(exchange, 403, refusal);
    } else {
      answer(exchange, 200, objects.get(key));
    }
  }

  private byte[] listing(String query) {
    String prefix = PREFIX.matcher(query).results().map(it -> it.group(1)).findAny().orElse("");
    return objects.keySet().stream()
        .filter(key -> key.startsWith(prefix))
        .map(key -> prefix + key.substring(prefix.length()).replaceFirst("/.*", "/"))
        .distinct()
        .map(
            key ->
                key.endsWith("/")
                    ? "<CommonPrefixes><Prefix>" + key + "</Prefix></CommonPrefixes>"
                    : "<Contents><Key>" + key + "</Key></Contents>")
        .collect(Collectors.joining("", "<ListBucketResult>", "</ListBucketResult>"))
        .getBytes(UTF_8);
  }

  private static void fail(HttpExchange exchange, int status, String code) throws IOException {
    answer(exchange, status, ("<Error><Code>" + code + "</Code></Error>").getBytes(UTF_8));
  }

  private static void answer(HttpExchange exchange, int status, byte[] body) throws IOException {
    exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
    exchange.getResponseBody().write(body);
  }
}
