package io.trefoil.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.trefoil.Ports;
import io.trefoil.client.http.KeyPath;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;

/// An HTTP server that behaves like a node for clients. It stores values by their path. A test can
/// also give it the next answers.
public final class FakeStore implements AutoCloseable {

  private static final String LISTING = "/v1/kv?prefix=";

  private final HttpServer server;
  private final Map<String, byte[]> values = new ConcurrentHashMap<>();
  private final Map<String, Reply> failingOperations = new ConcurrentHashMap<>();

  @GuardedBy("scripted")
  private final Queue<Reply> scripted = new ArrayDeque<>();

  private final List<String> requests = Collections.synchronizedList(new ArrayList<>());

  private final List<Integer> batchSizes = Collections.synchronizedList(new ArrayList<>());
  private final Set<String> refusedOnce = ConcurrentHashMap.newKeySet();
  private volatile boolean isOverloaded;
  private volatile boolean listsKeys;
  private volatile String clusterId;
  private volatile String joined;
  private volatile Instant time;
  private final Map<String, String> timesLeft = new ConcurrentHashMap<>();

  /// An answer given by a test.
  ///
  /// @param status the HTTP status; 0 closes the connection without an answer
  /// @param type the media type
  /// @param body the answer
  public record Reply(int status, String type, String body) {

    /// A problem document like that of a node.
    public static Reply problem(int status, String name, String outcome, String detail) {
      String json =
          """
          {"type":"urn:trefoil:problem:%s","title":"-","status":%d,"detail":"%s","outcome":"%s",
           "missing":["node-2","node-3"]}
          """;
      String body = json.formatted(name, status, detail, outcome);
      return new Reply(status, "application/problem+json", body);
    }

    /// A connection that is closed without an answer.
    public static Reply none() {
      return new Reply(0, "", "");
    }
  }

  /// A store on a free port.
  public FakeStore() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::handle);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.start();
  }

  /// A URL at which nothing listens. The port of a closed store may be given to another program.
  public static String unusedEndpoint() {
    return "http://localhost:" + Ports.free(1, 1);
  }

  /// Its URL.
  public String endpoint() {
    return "http://localhost:" + server.getAddress().getPort();
  }

  /// Adds an answer. Each of these is used for one request, in order.
  public void next(Reply reply) {
    synchronized (scripted) {
      scripted.add(reply);
    }
  }

  /// The stored values, by path and query.
  public Map<String, byte[]> values() {
    return values;
  }

  /// The operations of batches and the requests that fail, such as `PUT key` or `GET /path`, each
  /// with its problem.
  public Map<String, Reply> failingOperations() {
    return failingOperations;
  }

  /// From now on, the first operation of a batch on each key is refused for overload.
  public void overload() {
    isOverloaded = true;
  }

  /// From now on, `GET /v1/cluster` gives this id. It uses up no answer, and is not among the
  /// [#requests].
  public void clusterId(String id) {
    clusterId = id;
  }

  /// From now on, answers name this cluster. A request for another one gets 421, with the claim
  /// that this cluster replaces it.
  public void joinCluster(String id) {
    joined = id;
  }

  /// From now on, a listing has the stored keys of its prefix, on one page.
  public void listKeys() {
    listsKeys = true;
  }

  /// From now on, answers give this as the cluster's time.
  public void setTime(Instant now) {
    time = now;
  }

  /// The `timeLeft` with which each key was last written in a batch.
  public Map<String, String> timesLeft() {
    return Map.copyOf(timesLeft);
  }

  /// The number of operations in each batch that was carried out, in order.
  public List<Integer> batchSizes() {
    return List.copyOf(batchSizes);
  }

  /// The requests in order: method, path with query, and the important headers.
  public List<String> requests() {
    return List.copyOf(requests);
  }

  @Override
  public void close() {
    server.stop(0);
  }

  private void handle(HttpExchange exchange) {
    try (exchange) {
      byte[] body = exchange.getRequestBody().readAllBytes();
      if (refusesOtherCluster(exchange)) {
        return;
      }
      if (exchange.getRequestMethod().equals("OPTIONS")) {
        // A probe, which a client sends or not, depending on the time.
        answer(exchange, 204, new byte[0]);
        return;
      }
      exchange.getResponseHeaders().set("Trefoil-Coordinator", "node-1");
      exchange.getResponseHeaders().set("Trefoil-Epoch", "1");
      if (time != null) {
        exchange.getResponseHeaders().set("Trefoil-Time", time.toString());
      }
      if (clusterId != null && exchange.getRequestURI().getPath().equals("/v1/cluster")) {
        answer(exchange, 200, ("{\"id\":\"" + clusterId + "\"}").getBytes(StandardCharsets.UTF_8));
        return;
      }
      if (Set.of("/v1/kv:announce", "/v1/cluster/routes")
          .contains(exchange.getRequestURI().getPath())) {
        // They use up no answer, and are not among the requests.
        answer(exchange, 204, new byte[0]);
        return;
      }
      requests.add(described(exchange));
      Reply reply =
          failingOperations.getOrDefault(
              exchange.getRequestMethod() + " " + exchange.getRequestURI(), scripted());
      if (reply == null) {
        answerNormally(exchange, body);
      } else if (reply.status() != 0) {
        exchange.getResponseHeaders().set("Content-Type", reply.type());
        answer(exchange, reply.status(), reply.body().getBytes(StandardCharsets.UTF_8));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Reply scripted() {
    synchronized (scripted) {
      return scripted.poll();
    }
  }

  private boolean refusesOtherCluster(HttpExchange exchange) throws IOException {
    String own = joined;
    if (own == null) {
      return false;
    }
    exchange.getResponseHeaders().set("Trefoil-Cluster", own);
    String wanted = exchange.getRequestHeaders().getFirst("Trefoil-Cluster");
    if (wanted == null || wanted.equals(own)) {
      return false;
    }
    exchange.getResponseHeaders().set("Trefoil-Replaces", wanted);
    answer(exchange, 421, new byte[0]);
    return true;
  }

  private void answerNormally(HttpExchange exchange, byte[] body) throws IOException {
    String at = exchange.getRequestURI().toString();
    exchange.getResponseHeaders().set("ETag", "\"v1\"");
    switch (exchange.getRequestMethod()) {
      case "PUT" -> {
        exchange.getResponseHeaders().set("Trefoil-Fencing-Token", "77");
        boolean isNew = values.put(at, body) == null;
        boolean creates = exchange.getRequestHeaders().containsKey("If-None-Match");
        answer(exchange, isNew && creates ? 201 : 204, new byte[0]);
      }
      case "DELETE" -> removed(exchange, values.remove(at));
      case "POST" ->
          answer(
              exchange,
              200,
              body.length == 0 && values.containsKey(at) ? values.get(at) : batch(body));
      default ->
          found(
              exchange,
              values.containsKey(at) || !at.startsWith(LISTING) || !listsKeys
                  ? values.get(at)
                  : listing(at));
    }
  }

  private byte[] listing(String at) throws IOException {
    String prefix =
        URLDecoder.decode(at.substring(LISTING.length()).split("&")[0], StandardCharsets.UTF_8);
    ObjectMapper mapper = new ObjectMapper();
    ObjectNode page = mapper.createObjectNode().putNull("next");
    ArrayNode keys = page.putArray("keys");
    values.keySet().stream()
        .map(path -> URLDecoder.decode(path.replace("/v1/kv/", ""), StandardCharsets.UTF_8))
        .filter(key -> key.startsWith(prefix))
        .sorted()
        .forEach(key -> keys.addObject().put("key", key));
    return mapper.writeValueAsBytes(page);
  }

  /// Carries out the reads and writes of a batch.
  private byte[] batch(byte[] body) throws IOException {
    ObjectMapper mapper = new ObjectMapper();
    ObjectNode answer = mapper.createObjectNode();
    ArrayNode outcomes = answer.putArray("outcomes");
    JsonNode operations = mapper.readTree(body).path("operations");
    batchSizes.add(operations.size());
    for (JsonNode operation : operations) {
      String at = KeyPath.of("/v1/kv", operation.path("key").asText());
      byte[] value =
          operation.has("base64")
              ? operation.get("base64").binaryValue()
              : operation.path("value").asText().getBytes(StandardCharsets.UTF_8);
      boolean isWrite = operation.path("method").asText().equals("PUT");
      Reply failure =
          failingOperations.get(
              operation.path("method").asText() + " " + operation.path("key").asText());
      if (failure != null) {
        outcomes.add(mapper.readTree(failure.body()));
      } else if (isOverloaded && refusedOnce.add(at)) {
        outcomes.add(mapper.readTree(Reply.problem(429, "overloaded", "none", "Busy.").body()));
      } else if (operation.path("method").asText().equals("DELETE") && values.remove(at) != null) {
        outcomes.addObject().put("status", 204).put("version", "v1");
      } else if (operation.has("ifMatch") && !operation.path("ifMatch").asText().contains("v1")
          || isWrite && operation.has("ifNoneMatch") && values.containsKey(at)) {
        String exists = Reply.problem(412, "precondition-failed", "refused", "It exists.").body();
        outcomes.add(mapper.readTree(exists));
      } else if (isWrite) {
        values.put(at, value);
        timesLeft.put(operation.path("key").asText(), operation.path("timeLeft").asText());
        outcomes.addObject().put("status", 204).put("version", "v1");
      } else if (values.containsKey(at)) {
        String found = new String(values.get(at), StandardCharsets.UTF_8);
        outcomes
            .addObject()
            .put("status", 200)
            .put("version", "v1")
            .put("contentType", "text/plain")
            .put("value", found);
      } else {
        String missing = Reply.problem(404, "not-found", "refused", "The key has no value.").body();
        outcomes.add(mapper.readTree(missing));
      }
    }
    return mapper.writeValueAsBytes(answer);
  }

  private static void removed(HttpExchange exchange, byte[] value) throws IOException {
    if (value == null) {
      missing(exchange);
    } else {
      answer(exchange, 204, new byte[0]);
    }
  }

  private static void found(HttpExchange exchange, byte[] value) throws IOException {
    if (value == null) {
      missing(exchange);
    } else {
      String binary = "application/x-protobuf";
      boolean isBinary = binary.equals(exchange.getRequestHeaders().getFirst("Accept"));
      exchange.getResponseHeaders().set("Content-Type", isBinary ? binary : "text/plain");
      answer(exchange, 200, value);
    }
  }

  private static void missing(HttpExchange exchange) throws IOException {
    Reply missing = Reply.problem(404, "not-found", "refused", "The key has no value.");
    exchange.getResponseHeaders().set("Content-Type", missing.type());
    answer(exchange, 404, missing.body().getBytes(StandardCharsets.UTF_8));
  }

  private static void answer(HttpExchange exchange, int status, byte[] body) throws IOException {
    exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
    exchange.getResponseBody().write(body);
  }

  private static String described(HttpExchange exchange) {
    StringBuilder text = new StringBuilder(exchange.getRequestMethod());
    text.append(' ').append(exchange.getRequestURI());
    for (String name : List.of("If-Match", "If-None-Match", "Content-Type", "Trefoil-Timeout")) {
      List<String> sent = exchange.getRequestHeaders().get(name);
      text.append(sent == null ? "" : " " + name + "=" + String.join(",", sent));
    }
    return text.toString();
  }
}
