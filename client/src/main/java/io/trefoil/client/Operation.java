package io.trefoil.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.client.http.Answer;
import io.trefoil.client.http.EntityTag;
import io.trefoil.client.http.HttpCall;
import io.trefoil.client.http.Json;
import io.trefoil.client.http.KeyPath;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Describes one operation on one key, for {@link Trefoil#batch}, {@link Trefoil#transaction(List)}
 * or {@link Trefoil#run}. It is immutable and can be reused: each use is a new operation, unless
 * its options have an Idempotency-Key.
 *
 * <p>The factory methods throw {@link IllegalArgumentException} if the key is not 1 to 512 bytes of
 * UTF-8.
 *
 * @param <T> the result of the operation if it is done
 */
public final class Operation<T> {
  private static final int MAX_KEY_BYTES = 512;

  /** Marks a GET that only checks its condition. It is not sent. */
  private static final Optional<Parameter> CHECK = parameter("check", "");

  /** What a node says about an operation that was done, alone or in a batch. */
  private record Reply(Entry entry, long fencingToken) {
    Written written() {
      return new Written(entry.version(), fencingToken);
    }
  }

  /** The query parameter of a single request, which is a field in a batch. */
  private record Parameter(String name, String value) {}

  private record Request(
      String method, String key, Optional<Value> value, Optional<Parameter> parameter) {}

  private final Request request;
  private final Function<Reply, T> result;
  final WriteOptions options;

  private Operation(Request request, Function<Reply, T> result, WriteOptions options) {
    this.request = request;
    this.result = result;
    this.options = options;
  }

  private static <T> Operation<T> of(
      String method, String key, Optional<Parameter> parameter, Function<Reply, T> result) {
    return new Operation<>(
        new Request(method, checked(key), Optional.empty(), parameter),
        result,
        WriteOptions.defaults());
  }

  private static Operation<Written> write(String method, String key, Value value) {
    return new Operation<>(
        new Request(method, checked(key), Optional.of(value), Optional.empty()),
        Reply::written,
        WriteOptions.defaults());
  }

  private static Optional<Parameter> parameter(String name, String value) {
    return Optional.of(new Parameter(name, value));
  }

  static String checked(String key) {
    int bytes = KeyPath.utf8(key).length;
    if (bytes == 0 || bytes > MAX_KEY_BYTES) {
      throw new IllegalArgumentException(
          "a key has 1 to " + MAX_KEY_BYTES + " bytes of UTF-8; this one has " + bytes);
    }
    return key;
  }

  /** A linearizable read. Refused if the key has no value. */
  public static Operation<Entry> get(String key) {
    return of("GET", key, Optional.empty(), Reply::entry);
  }

  /**
   * Reads the nearest replica, whose value may be stale, but is always from a write that took
   * effect. Refused if the key has no value. In a batch or a transaction this is the same as {@link
   * #get}.
   */
  public static Operation<Entry> getNearest(String key) {
    return of("GET", key, parameter("consistency", "one"), Reply::entry);
  }

  /** Makes a transaction depend on a key that it does not write: the key must have this version. */
  public static Operation<Void> checkVersion(String key, String version) {
    return check(key, WriteOptions.defaults().ifVersion(version));
  }

  /** Like {@link #checkVersion}: the key must match one of a list of entity tags. */
  static Operation<Void> checkTags(String key, String tags) {
    return check(key, WriteOptions.defaults().with("ifMatch", tags));
  }

  /** Like {@link #checkVersion}: the key must have a value. */
  public static Operation<Void> checkPresent(String key) {
    return check(key, WriteOptions.defaults().ifPresent());
  }

  /** Like {@link #checkVersion}: the key must have no value. */
  public static Operation<Void> checkAbsent(String key) {
    return check(key, WriteOptions.defaults().ifAbsent());
  }

  @SuppressWarnings("NullAway") // Void has no other value.
  private static Operation<Void> check(String key, WriteOptions condition) {
    return Operation.<Void>of("GET", key, CHECK, reply -> null).with(condition);
  }

  /** Writes a value, replacing the key's old value and its expiry. */
  public static Operation<Written> put(String key, Value value) {
    return write("PUT", key, value);
  }

  /** Writes a text as {@code text/plain} in UTF-8, replacing the key's old value and its expiry. */
  public static Operation<Written> put(String key, String text) {
    return put(key, Value.of(text));
  }

  /** Writes a value only if the key has none. Refused otherwise. */
  public static Operation<Written> create(String key, Value value) {
    return write("POST", key, value);
  }

  /** Writes a text as {@code text/plain} in UTF-8, only if the key has no value. */
  public static Operation<Written> create(String key, String text) {
    return create(key, Value.of(text));
  }

  /** Removes a value. Refused if the key has none. */
  public static Operation<Written> delete(String key) {
    return of("DELETE", key, Optional.empty(), Reply::written);
  }

  /** Adds to the key's number, with the sum as its result; see {@link Trefoil#add(String,long)}. */
  public static Operation<Long> add(String key, long amount) {
    return of(
        "POST",
        key,
        parameter("add", Long.toString(amount)),
        reply -> Long.valueOf(reply.entry().text()));
  }

  /**
   * Makes the key's value expire after this time from now. Refused if the key has no value.
   *
   * @throws IllegalArgumentException if {@code ttl} is not positive
   */
  public static Operation<Written> expire(String key, Duration ttl) {
    return of("POST", key, parameter("expire", WriteOptions.text(ttl)), Reply::written);
  }

  /** Removes the expiry of the key's value. Refused if the key has no value. */
  public static Operation<Written> persist(String key) {
    return of("POST", key, parameter("expire", "never"), Reply::written);
  }

  /**
   * Returns a copy with these options, which replace any earlier ones.
   *
   * @throws IllegalArgumentException if they have {@code min} or {@code max}, and this is no
   *     addition
   */
  public Operation<T> with(WriteOptions newOptions) {
    boolean isAddition = request.parameter().filter(each -> each.name().equals("add")).isPresent();
    if (!isAddition && !Collections.disjoint(newOptions.fields.keySet(), WriteOptions.BOUNDS)) {
      throw new IllegalArgumentException("only an addition takes the options min and max");
    }
    return new Operation<>(request, result, newOptions);
  }

  /** Its key. */
  public String key() {
    return request.key();
  }

  /**
   * The operation as a JSON object for {@link io.trefoil.client.http.Transport#batch}. No
   * Idempotency-Key is added.
   */
  public ObjectNode json() {
    ObjectNode json =
        JsonNodeFactory.instance.objectNode().put("method", request.method()).put("key", key());
    request.value().ifPresent(value -> Json.putValue(json, value.bytes()));
    contentType().ifPresent(type -> json.put("contentType", type));
    request
        .parameter()
        .filter(any -> !isRead())
        .ifPresent(
            each -> {
              if (each.name().equals("add")) {
                json.put("add", Long.parseLong(each.value()));
              } else {
                json.put(each.name(), each.value());
              }
            });
    options.fields.forEach(json::put);
    bounds().forEach(name -> json.put(name, Long.parseLong(options.fields.get(name))));
    return json;
  }

  /** Returns a copy with a random Idempotency-Key, if this is a write without one. */
  Operation<T> named(String idempotencyKey) {
    return isRead() || options.fields.containsKey("idempotencyKey")
        ? this
        : with(options.idempotencyKey(idempotencyKey));
  }

  int size() {
    return request.value().map(Value::size).orElse(0);
  }

  /** Whether nodes can execute this only as a part of a transaction. */
  boolean needsTransaction() {
    return options.fence.isPresent() || request.parameter().equals(CHECK);
  }

  void requireFitForTransaction() {
    if (options.fence.isPresent() || options.fields.containsKey("idempotencyKey")) {
      throw new IllegalArgumentException(
          "give fencedBy or idempotencyKey to the whole transaction, not to " + this);
    }
    // A node would take such a read for a check, and would not send the value.
    if (isRead() && !options.fields.isEmpty() && !request.parameter().equals(CHECK)) {
      throw new IllegalArgumentException(
          "a read in a transaction takes no options; add a check such as Operation.checkVersion");
    }
  }

  private List<String> bounds() {
    return options.fields.isEmpty()
        ? List.of()
        : WriteOptions.BOUNDS.stream().filter(options.fields::containsKey).toList();
  }

  boolean isDelete() {
    return request.method().equals("DELETE");
  }

  boolean isRead() {
    return request.method().equals("GET");
  }

  private Optional<String> contentType() {
    return request.value().map(Value::contentType).filter(type -> !type.equals(Value.BINARY));
  }

  HttpCall call() {
    String path =
        request
            .parameter()
            .map(each -> KeyPath.of("/v1/kv", key(), each.name(), each.value()))
            .orElseGet(() -> KeyPath.of("/v1/kv", key()));
    for (String bound : bounds()) {
      path += "&" + bound + "=" + options.fields.get(bound);
    }
    HttpCall call =
        HttpCall.of(request.method(), path, request.value().map(Value::bytes).orElse(new byte[0]))
            .on(List.of(key()));
    for (var field : options.fields.entrySet()) {
      String value = field.getValue();
      call =
          switch (field.getKey()) {
            case "ttl" -> call.with("Trefoil-TTL", value);
            case "ifMatch" -> call.with("If-Match", EntityTag.quoted(value));
            case "ifNoneMatch" -> call.with("If-None-Match", value);
            case "min", "max" -> call;
            default -> call.with(HttpCall.IDEMPOTENCY_KEY, value);
          };
    }
    call = contentType().isPresent() ? call.with("Content-Type", contentType().get()) : call;
    return isShareable() ? call.shareableAs(this::json) : call;
  }

  /**
   * A batch offers no reads with options, and no writes that keep the expiry. The renewal of a lock
   * must not depend on other calls.
   */
  private boolean isShareable() {
    return !key().startsWith(Lock.PREFIX)
        && (isRead()
            ? request.parameter().isEmpty() && options.fields.isEmpty()
            : !"keep".equals(options.fields.get("ttl")));
  }

  T resultOf(Answer.Done done) {
    Value value = Value.of(done.body(), done.header("Content-Type"));
    Entry entry =
        new Entry(
            key(),
            value,
            EntityTag.bare(done.header("ETag")),
            instant(done.header("Trefoil-Expires")));
    String fencingToken = done.header("Trefoil-Fencing-Token");
    return result.apply(
        new Reply(entry, fencingToken.isEmpty() ? 0 : Long.parseLong(fencingToken)));
  }

  T resultOf(JsonNode outcome) {
    Value value = Value.of(Json.value(outcome), outcome.path("contentType").asText());
    return result.apply(
        new Reply(
            new Entry(
                key(),
                value,
                outcome.path("version").asText(),
                instant(outcome.path("expires").asText(""))),
            0));
  }

  static Optional<Instant> instant(String text) {
    return text.isEmpty() ? Optional.empty() : Optional.of(Instant.parse(text));
  }

  @Override
  public String toString() {
    return request.method() + " " + key();
  }
}
