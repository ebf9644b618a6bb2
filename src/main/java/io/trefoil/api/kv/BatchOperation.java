package io.trefoil.api.kv;

import io.trefoil.api.http.EntityTags;
import io.trefoil.api.http.JsonBody;
import io.trefoil.api.http.KeyEncoding;
import io.trefoil.api.http.RequestOptions;
import io.trefoil.api.http.TimeToLive;
import io.trefoil.api.http.ValueBody;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.runtime.settings.LimitSettings;
import io.trefoil.service.problem.ProblemException;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/// One operation of a batch. It has the methods, conditions and answers of a request of its own.
///
/// @param method GET, POST, PUT or DELETE
/// @param condition the condition of a write
/// @param isConditional whether the client gave it
/// @param request what the node is asked
record BatchOperation(Method method, Condition condition, boolean isConditional, Request request) {

  private static final String METHOD = "method";
  private static final String KEY = "key";
  private static final String IF_MATCH = "ifMatch";
  private static final String IF_NONE_MATCH = "ifNoneMatch";
  private static final String TTL = "ttl";
  private static final String IDEMPOTENCY_KEY = "idempotencyKey";
  private static final List<String> READ_FIELDS = List.of(METHOD, KEY);
  private static final List<String> DELETE_FIELDS = List.of(METHOD, KEY, IF_MATCH, IDEMPOTENCY_KEY);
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
          IDEMPOTENCY_KEY,
          IF_MATCH,
          IF_NONE_MATCH);

  /// What an operation does, as in a request of its own.
  enum Method {
    GET,
    POST,
    PUT,
    DELETE
  }

  /// Reads an operation.
  ///
  /// @param options those of the whole batch
  /// @throws ProblemException naming the field that is wrong
  static BatchOperation parse(JsonObject json, RequestOptions options, LimitSettings limits) {
    JsonBody fields = new JsonBody(json);
    Method method = methodOf(fields);
    fields.requireKnown(
        switch (method) {
          case GET -> READ_FIELDS;
          case POST -> POST_FIELDS;
          case PUT -> PUT_FIELDS;
          case DELETE -> DELETE_FIELDS;
        });
    Key key = KeyEncoding.key(() -> fields.optionalText(KEY).orElse(""));
    Condition condition = conditionOf(method, fields);
    Operation operation =
        switch (method) {
          case GET -> new Operation.Get(key, Consistency.LINEARIZABLE);
          case POST, PUT -> new Operation.Put(key, valueOf(fields, limits), condition);
          case DELETE -> new Operation.Delete(key, condition);
        };
    long ttlMillis =
        fields
            .optionalText(TTL)
            .map(text -> TimeToLive.parseMillis("The field ttl", text, limits.ttl()))
            .orElse(0L);
    long idempotency =
        fields.optionalText(IDEMPOTENCY_KEY).map(RequestOptions::idempotencyOf).orElse(0L);
    Request request =
        new Request(operation, options.ack(), idempotency, ttlMillis, options.timeoutMillis());
    boolean isConditional = fields.optionalText(IF_MATCH).isPresent();
    return new BatchOperation(method, condition, isConditional, request);
  }

  private static Method methodOf(JsonBody fields) {
    String text = fields.optionalText(METHOD).orElse("");
    for (Method method : Method.values()) {
      if (method.name().equals(text)) {
        return method;
      }
    }
    throw ProblemException.badRequest(
        "The field method is '%s'; it must be GET, POST, PUT or DELETE.".formatted(text));
  }

  private static Condition conditionOf(Method method, JsonBody fields) {
    Optional<String> match = fields.optionalText(IF_MATCH);
    Optional<String> noneMatch = fields.optionalText(IF_NONE_MATCH);
    if (noneMatch.isPresent() && (match.isPresent() || !noneMatch.get().equals("*"))) {
      throw ProblemException.badRequest(
          "The field ifNoneMatch can only be *, and not with the field ifMatch.");
    }
    return switch (method) {
      case GET -> new Condition.Always();
      case POST -> new Condition.Absent();
      case PUT ->
          noneMatch.isPresent()
              ? new Condition.Absent()
              : match.map(BatchOperation::matching).orElse(new Condition.Always());
      case DELETE -> match.map(BatchOperation::matching).orElse(new Condition.Present());
    };
  }

  /// A version as the answers have it, or `*` for any.
  private static Condition matching(String text) {
    return text.equals("*")
        ? new Condition.Present()
        : new Condition.VersionIn(List.of(EntityTags.versionOf(text)));
  }

  private static byte[] encoded(String text) {
    if (!StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
      throw ProblemException.badRequest("The field value has one half of a character.");
    }
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static Value valueOf(JsonBody fields, LimitSettings limits) {
    Optional<String> text = fields.optionalText(ValueJson.TEXT);
    Optional<String> base64 = fields.optionalText(ValueJson.BASE64);
    if (text.isPresent() == base64.isPresent()) {
      throw ProblemException.badRequest(
          "The operation needs one of the fields value, for text, and base64, for any bytes.");
    }
    byte[] bytes = text.map(BatchOperation::encoded).orElseGet(() -> decoded(base64.orElseThrow()));
    if (bytes.length > limits.valueBytes()) {
      throw ValueBody.tooLarge(limits.valueBytes());
    }
    String contentType =
        fields
            .optionalText(ValueJson.CONTENT_TYPE)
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

  /// The answer in JSON.
  ///
  /// @throws ProblemException if the operation was not done
  JsonObject answer(Outcome outcome) {
    return switch (method) {
      case GET -> found(ReadAnswers.record(outcome));
      case POST -> done(201, WriteAnswers.created(outcome));
      case PUT ->
          done(condition instanceof Condition.Absent ? 201 : 204, WriteAnswers.written(outcome));
      case DELETE ->
          new JsonObject()
              .put("status", 204)
              .put(
                  "acknowledgements",
                  WriteAnswers.deleted(isConditional, outcome).acknowledgements());
    };
  }

  private static JsonObject found(Record record) {
    JsonObject json =
        ValueJson.putExpiry(
            new JsonObject().put("status", 200).put("version", record.version().tag()),
            record.expiresAtMillis());
    return ValueJson.put(json, record.value().orElseThrow());
  }

  private static JsonObject done(int status, Outcome.Done done) {
    return new JsonObject()
        .put("status", status)
        .put("version", done.version().tag())
        .put("acknowledgements", done.acknowledgements());
  }
}
