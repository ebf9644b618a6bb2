package io.trefoil.client.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;

/**
 * One HTTP request, which can be sent to any node. Immutable. Paths are percent-encoded ({@link
 * KeyPath}) and may have a query.
 */
public final class HttpCall {

  /** The header that tells a node how long it may try. */
  public static final String DEADLINE = "Trefoil-Timeout";

  /** The longest time that a node accepts as {@link #DEADLINE}, in seconds. */
  public static final int MAX_DEADLINE_SECONDS = 60;

  /** The header that makes the repetitions of a write one operation. */
  public static final String IDEMPOTENCY_KEY = "Idempotency-Key";

  /** The fields of an operation that stand for these headers, and may be spelled differently. */
  private static final Map<String, String> FIELDS =
      Map.of(
          IDEMPOTENCY_KEY, "idempotencyKey", "If-Match", "ifMatch", "Content-Type", "contentType");

  /** Asks a node whether it is ready, and in which cluster it is. */
  public static final HttpCall PROBE = of("OPTIONS", "/", new byte[0]).repeated(Repeat.READ);

  /**
   * Whether a request may be sent again after an attempt whose outcome is unknown. After an attempt
   * that certainly did nothing, every request may be retried.
   */
  public enum Repeat {
    /** Yes, because the request changes nothing. The default for GET. */
    READ,
    /** Yes: doing it twice does no harm. */
    ALWAYS,
    /** Only as long as the nodes remember its Idempotency-Key. */
    WHILE_KNOWN,
    /** No. The default for all other methods. */
    NEVER
  }

  private final String method;
  private final String path;
  private final byte[] body;
  private final Map<String, String> headers = new LinkedHashMap<>();
  private Repeat repeat;
  private List<String> keys = List.of();
  private Duration nodeTime = Duration.ofSeconds(2);
  private Optional<List<String>> fields = Optional.empty();
  private Optional<Supplier<ObjectNode>> operation = Optional.empty();
  private Optional<URI> preferred = Optional.empty();

  private HttpCall(String method, String path, byte[] body) {
    this.method = method;
    this.path = path;
    this.body = body;
    this.repeat = method.equals("GET") ? Repeat.READ : Repeat.NEVER;
  }

  /**
   * A request with any method.
   *
   * @param path the percent-encoded path, with its query if any, such as {@code /v1/cluster}
   * @param body empty for none. It is not copied, and must not be changed afterwards
   */
  public static HttpCall of(String method, String path, byte[] body) {
    return new HttpCall(method, path, body);
  }

  /** A GET request. */
  public static HttpCall get(String path) {
    return of("GET", path, new byte[0]);
  }

  /** A POST request with JSON, or with empty text for no body. */
  public static HttpCall post(String path, String json) {
    return of("POST", path, json.getBytes(StandardCharsets.UTF_8));
  }

  /** A PUT request. The value is not copied, and must not be changed afterwards. */
  public static HttpCall put(String path, byte[] value) {
    return of("PUT", path, value);
  }

  /** A DELETE request. */
  public static HttpCall delete(String path) {
    return of("DELETE", path, new byte[0]);
  }

  /**
   * A transaction that is safe to retry: it only reads, or it has an Idempotency-Key.
   *
   * @param operations JSON objects as {@code POST /v1/kv:transaction} takes them
   * @param idempotencyKey empty to get one from {@link Transport#send(HttpCall)}
   */
  public static HttpCall transaction(
      List<? extends JsonNode> operations, Optional<String> idempotencyKey) {
    HttpCall call = Batch.post("/v1/kv:transaction", operations).expecting("outcomes");
    return operations.stream().allMatch(Batch::isRead)
        ? call.repeated(Repeat.READ)
        : idempotencyKey.map(given -> call.with(IDEMPOTENCY_KEY, given)).orElse(call);
  }

  /**
   * The announcement of a bulk operation for the audit log. It is refused if the client lacks the
   * right to the prefix.
   *
   * @param action {@code delete}, {@code restore} or {@code backup}
   * @param prefix empty for all keys
   */
  public static HttpCall announcement(String action, String prefix) {
    String path = "/v1/kv:announce?action=" + action + "&prefix=" + KeyPath.parameter(prefix);
    // A failure has changed no key, so it is handled like that of a read.
    return post(path, "").repeated(Repeat.READ);
  }

  /**
   * Returns a copy with a header. Setting {@link #IDEMPOTENCY_KEY} changes the rule {@code NEVER}
   * to {@code WHILE_KNOWN}.
   *
   * @throws IllegalArgumentException if the value is not printable ASCII
   */
  public HttpCall with(String header, String value) {
    if (!isPrintable(value)) {
      throw new IllegalArgumentException(
          "the header " + header + " cannot have '" + value + "': only ASCII arrives as it is");
    }
    HttpCall call =
        repeated(
            repeat == Repeat.NEVER && header.equalsIgnoreCase(IDEMPOTENCY_KEY)
                ? Repeat.WHILE_KNOWN
                : repeat);
    call.headers.put(header, value);
    return call;
  }

  /**
   * Returns a copy for a request that a healthy node may take this long to answer, such as a long
   * poll. The default is 2 s. One second after this time, the request may be sent again on another
   * connection. This does not extend the timeout.
   */
  public HttpCall taking(Duration longest) {
    HttpCall call = repeated(repeat);
    call.nodeTime = longest;
    return call;
  }

  /**
   * Returns a copy whose answer must be a JSON object with these fields. Any other answer becomes
   * the problem {@code not-understood}. Without this check, the caller would read a missing field
   * as 0 or as an empty list.
   */
  public HttpCall expecting(String... required) {
    HttpCall call = repeated(repeat);
    call.fields = Optional.of(List.of(required));
    return call;
  }

  /** Returns a copy that names the keys which the request uses. The first one decides its route. */
  public HttpCall on(List<String> used) {
    HttpCall call = repeated(repeat);
    call.keys = used;
    return call;
  }

  /** Returns a copy that goes to this node first, unless the node has failed lately. */
  public HttpCall preferring(URI endpoint) {
    HttpCall call = repeated(repeat);
    call.preferred = Optional.of(endpoint);
    return call;
  }

  /** Moves the preferred node to the front. */
  List<Node> reorder(List<Node> order) {
    preferred.ifPresent(
        endpoint ->
            order.sort(
                Comparator.comparing(node -> !node.endpoint.equals(endpoint) || node.isSuspect())));
    return order;
  }

  /**
   * Returns a copy that may share an HTTP request with other calls, if its value is small.
   *
   * @param same gives the same request as an operation of a batch
   */
  public HttpCall shareableAs(Supplier<ObjectNode> same) {
    HttpCall call = repeated(repeat);
    call.operation = Optional.of(same);
    return call;
  }

  boolean isShareable() {
    return operation.isPresent() && body.length <= SharedRequest.MAX_VALUE_BYTES;
  }

  /**
   * A shareable call as an operation of a batch. The fields that stand for headers are taken from
   * those, as a node would read them. If the two forms differed at all, a node would not recognize
   * one as the retry of the other.
   */
  ObjectNode asOperation() {
    ObjectNode json = operation.orElseThrow().get();
    headers.forEach(
        (name, value) -> {
          if (FIELDS.containsKey(name)) {
            json.put(FIELDS.get(name), value.strip());
          }
        });
    return json;
  }

  List<String> keys() {
    return keys;
  }

  /** Returns a copy with another rule for retries. */
  public HttpCall repeated(Repeat rule) {
    HttpCall call = of(method, path, body);
    call.headers.putAll(headers);
    call.nodeTime = nodeTime;
    call.fields = fields;
    call.keys = keys;
    call.operation = operation;
    call.preferred = preferred;
    call.repeat = rule;
    return call;
  }

  /** The HTTP method, such as {@code GET}. */
  public String method() {
    return method;
  }

  /** The body. It must not be changed. */
  public byte[] body() {
    return body;
  }

  /** The path with its query. */
  public String path() {
    return path;
  }

  /** Whether the request changes nothing. */
  public boolean isRead() {
    return repeat == Repeat.READ;
  }

  Repeat repeat() {
    return repeat;
  }

  Duration nodeTime() {
    return nodeTime;
  }

  static boolean isPrintable(String text) {
    return text.chars().allMatch(c -> c >= ' ' && c < 0x7f);
  }

  Optional<String> flawOf(Answer.Done answer) {
    // The fields are those of JSON. A caller that asks for another format checks it by itself.
    if (fields.isEmpty() || answer.header("Content-Type").equals(headers.get("Accept"))) {
      return Optional.empty();
    }
    if (!answer.json().isObject()) {
      return Optional.of("that is not JSON");
    }
    return fields.get().stream()
        .filter(field -> !answer.json().has(field))
        .findFirst()
        .map(field -> "without the field '" + field + "'");
  }

  /**
   * The request for a node, with these further headers: names and values, alternating. It names the
   * cluster, unless that is empty text or the application has named one.
   */
  BasicClassicHttpRequest to(Node node, List<String> credentials, String cluster) {
    var request =
        new BasicClassicHttpRequest(method, null, null, node.configured.getRawPath() + path);
    request.addHeader("Host", node.configured.getRawAuthority());
    for (int i = 0; i < credentials.size(); i += 2) {
      request.addHeader(credentials.get(i), credentials.get(i + 1));
    }
    if (!request.containsHeader("User-Agent")) {
      request.addHeader("User-Agent", "trefoil-java");
    }
    headers.forEach(request::setHeader);
    if (!cluster.isEmpty() && !request.containsHeader(ClusterBinding.HEADER)) {
      request.setHeader(ClusterBinding.HEADER, cluster);
    }
    if (body.length > 0 || method.equals("PUT") || method.equals("POST")) {
      request.addHeader("Content-Length", body.length);
      request.setEntity(new ByteArrayEntity(body, null));
    }
    return request;
  }

  @Override
  public String toString() {
    return method + " " + path;
  }
}
