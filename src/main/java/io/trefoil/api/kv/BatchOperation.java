package io.trefoil.api.kv;

import io.trefoil.api.http.EntityTags;
import io.trefoil.api.http.KeyEncoding;
import io.trefoil.api.http.RequestOptions;
import io.trefoil.api.http.TimeToLive;
import io.trefoil.api.http.ValueBody;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Request;
import io.trefoil.runtime.settings.LimitSettings;
import io.trefoil.service.IdempotencyKey;
import io.trefoil.service.problem.ProblemException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/// Makes a request for the node from one operation of a batch or a transaction. It has the methods
/// and conditions of an HTTP request of its own, and the same [Request], so that either form can
/// retry the other.
final class BatchOperation {

  /// Fewer than in a header, because each of a thousand operations may have that many.
  private static final int MAX_TAGS = 10;

  private static final String METHOD = "method";
  private static final String KEY = "key";
  private static final String IF_MATCH = "ifMatch";
  private static final String IF_NONE_MATCH = "ifNoneMatch";
  private static final String TTL = "ttl";
  private static final String TIME_LEFT = "timeLeft";
  private static final String ADD = "add";
  private static final String EXPIRE = "expire";
  private static final String IDEMPOTENCY_KEY = "idempotencyKey";
  private static final List<String> READ_FIELDS = List.of(METHOD, KEY);
  private static final List<String> CHECK_FIELDS = List.of(METHOD, KEY, IF_MATCH, IF_NONE_MATCH);
  private static final List<String> DELETE_FIELDS = List.of(METHOD, KEY, IF_MATCH, IDEMPOTENCY_KEY);
  private static final List<String> ADD_FIELDS =
      List.of(
          METHOD,
          KEY,
          ADD,
          Addition.MIN,
          Addition.MAX,
          TTL,
          IDEMPOTENCY_KEY,
          IF_MATCH,
          IF_NONE_MATCH);
  private static final List<String> EXPIRE_FIELDS =
      List.of(METHOD, KEY, EXPIRE, IF_MATCH, IDEMPOTENCY_KEY);
  private static final List<String> POST_FIELDS =
      List.of(
          METHOD,
          KEY,
          ValueJson.TEXT,
          ValueJson.BASE64,
          ValueJson.CONTENT_TYPE,
          TTL,
          IDEMPOTENCY_KEY);
  private static final List<String> PUT_FIELDS =
      List.of(
          METHOD,
          KEY,
          ValueJson.TEXT,
          ValueJson.BASE64,
          ValueJson.CONTENT_TYPE,
          TTL,
          TIME_LEFT,
          IDEMPOTENCY_KEY,
          IF_MATCH,
          IF_NONE_MATCH);

  /// What an operation does, as in a request of its own.
  enum Method {
    GET,
    POST,
    PUT,
    DELETE,
    /// A GET with a condition, in a transaction.
    CHECK,
    /// A DELETE without a condition, in a transaction. It does not fail if the key is absent.
    DELETE_IF_PRESENT,
    /// A POST with the field add.
    ADD,
    /// A POST with the field expire.
    EXPIRE
  }

  private BatchOperation() {}

  /// Reads an operation.
  ///
  /// @param options those of the whole batch
  /// @throws ProblemException naming the field that is wrong
  static Request parse(OperationFields fields, RequestOptions options, LimitSettings limits) {
    Request request = parse(methodOf(fields), fields, options, limits);
    if (request.ttlMillis() == Request.KEEP_TTL) {
      throw ProblemException.badRequest(
          "The field ttl cannot be 'keep' in a batch; send a transaction or a single PUT.");
    }
    return request;
  }

  /// Reads an operation of a transaction, as [#parse] does.
  static Request parseInTransaction(
      OperationFields fields, RequestOptions options, LimitSettings limits) {
    if (fields.has(IDEMPOTENCY_KEY)) {
      throw ProblemException.badRequest(
          "The field idempotencyKey is not for transactions; send the header Idempotency-Key.");
    }
    Method method = methodOf(fields);
    if (method == Method.GET && namesCondition(fields)) {
      method = Method.CHECK;
    } else if (method == Method.DELETE && !namesCondition(fields)) {
      method = Method.DELETE_IF_PRESENT;
    }
    return parse(method, fields, options, limits);
  }

  private static boolean namesCondition(OperationFields fields) {
    return fields.has(IF_MATCH) || fields.has(IF_NONE_MATCH);
  }

  private static Request parse(
      Method method, OperationFields fields, RequestOptions options, LimitSettings limits) {
    fields.requireKnown(
        switch (method) {
          case GET -> READ_FIELDS;
          case POST -> POST_FIELDS;
          case PUT -> PUT_FIELDS;
          case CHECK -> CHECK_FIELDS;
          case DELETE, DELETE_IF_PRESENT -> DELETE_FIELDS;
          case ADD -> ADD_FIELDS;
          case EXPIRE -> EXPIRE_FIELDS;
        });
    Key key = KeyEncoding.key(() -> fields.text(KEY).orElse(""));
    Condition condition = conditionOf(method, fields);
    Operation operation =
        switch (method) {
          case GET -> new Operation.Get(key, Consistency.LINEARIZABLE);
          case POST, PUT -> new Operation.Put(key, valueOf(fields, limits), condition);
          case CHECK -> new Operation.Check(key, condition, claimOf(fields));
          case DELETE, DELETE_IF_PRESENT -> new Operation.Delete(key, condition);
          case ADD ->
              new Addition("field", fields::literal).parse(key, limits.valueBytes(), condition);
          case EXPIRE -> new Operation.Expire(key, condition);
        };
    long ttlMillis = ttlOf(fields, limits.ttl());
    IdempotencyKey idempotency =
        fields.text(IDEMPOTENCY_KEY).map(IdempotencyKey::parse).orElse(IdempotencyKey.NONE);

    return new Request(
        operation,
        options.ack(),
        idempotency.hash(),
        idempotency.sequence(),
        ttlMillis,
        options.timeoutMillis(),
        namesCondition(fields));
  }

  private static long ttlOf(OperationFields fields, Duration most) {
    Optional<String> left = fields.text(TIME_LEFT);
    if (left.isPresent()) {
      if (fields.text(TTL).isPresent()) {
        throw ProblemException.badRequest(
            "The operation takes only one of the fields ttl and timeLeft.");
      }
      return TimeToLive.parseMillis("The field timeLeft", left.get());
    }
    Optional<String> expire = fields.text(EXPIRE);
    if (expire.isPresent()) {
      return TimeToLive.parseMillisOrNever("The field expire", expire.get(), most);
    }
    return fields
        .text(TTL)
        .map(text -> TimeToLive.parseMillisOrKeep("The field ttl", text, most))
        .orElse(0L);
  }

  private static Method methodOf(OperationFields fields) {
    fields.requireWellFormed();
    String text = fields.text(METHOD).orElse("");
    return switch (text) {
      case "GET", "PUT", "DELETE" -> Method.valueOf(text);
      case "POST" -> {
        if (fields.has(ADD)) {
          yield Method.ADD;
        }
        yield fields.has(EXPIRE) ? Method.EXPIRE : Method.POST;
      }
      default ->
          throw ProblemException.badRequest(
              "The field method is '%s'; it must be GET, POST, PUT or DELETE.".formatted(text));
    };
  }

  private static Condition conditionOf(Method method, OperationFields fields) {
    Optional<String> match = fields.text(IF_MATCH);
    Optional<String> noneMatch = fields.text(IF_NONE_MATCH);
    if (noneMatch.isPresent() && (match.isPresent() || !noneMatch.get().equals("*"))) {
      throw ProblemException.badRequest(
          "The field ifNoneMatch can only be *, and not with the field ifMatch.");
    }
    return switch (method) {
      case GET, DELETE_IF_PRESENT -> new Condition.Always();
      case POST -> new Condition.Absent();
      case PUT, ADD, CHECK ->
          noneMatch.isPresent()
              ? new Condition.Absent()
              : match.map(BatchOperation::matching).orElse(new Condition.Always());
      case DELETE, EXPIRE -> match.map(BatchOperation::matching).orElse(new Condition.Present());
    };
  }

  private static Condition matching(String text) {
    EntityTags tags = tagsOf(text);
    return tags.any() ? new Condition.Present() : new Condition.VersionIn(tags.versions());
  }

  /// A claim is written as a tag, which nodes of earlier releases take for a version of no value.
  private static Optional<String> claimOf(OperationFields fields) {
    return fields.text(IF_MATCH).stream()
        .flatMap(text -> tagsOf(text).tags().stream())
        .filter(tag -> tag.startsWith("claim="))
        .findFirst();
  }

  /// A version as the answers have it, or what the header If-Match takes.
  private static EntityTags tagsOf(String text) {
    return text.equals("*") || text.contains("\"")
        ? EntityTags.parse("field " + IF_MATCH, text, MAX_TAGS)
        : new EntityTags(false, List.of(text));
  }

  private static byte[] encoded(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    if (!new String(bytes, StandardCharsets.UTF_8).equals(text)) {
      throw ProblemException.badRequest("The field value has one half of a character.");
    }
    return bytes;
  }

  private static Value valueOf(OperationFields fields, LimitSettings limits) {
    Optional<String> text = fields.text(ValueJson.TEXT);
    Optional<String> base64 = fields.text(ValueJson.BASE64);
    if (text.isPresent() == base64.isPresent()) {
      throw ProblemException.badRequest(
          text.isPresent()
              ? "The operation takes only one of the fields value and base64."
              : "The operation needs one of the fields value (text) and base64 (any bytes).");
    }
    byte[] bytes = text.map(BatchOperation::encoded).orElseGet(() -> decoded(base64.orElseThrow()));
    if (bytes.length > limits.valueBytes()) {
      throw ValueBody.tooLarge(limits.valueBytes());
    }
    String contentType =
        fields
            .text(ValueJson.CONTENT_TYPE)
            .filter(type -> !type.isBlank())
            .map(type -> ValueBody.requireMediaType("The field contentType", type))
            .orElse(Value.OCTETS);
    return new Value(bytes, contentType);
  }

  private static byte[] decoded(String base64) {
    try {
      return Base64.getDecoder().decode(base64);
    } catch (IllegalArgumentException _) {
      throw ProblemException.badRequest("The field base64 is not base64.");
    }
  }
}
