package io.trefoil.api.kv;

import io.trefoil.api.http.BoundedJson;
import io.trefoil.api.http.JsonBody;
import io.trefoil.api.memory.ListDocument;
import io.trefoil.core.model.Value;
import io.trefoil.service.problem.ProblemException;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/// The bodies of batches and transactions, and of their answers: one JSON document with a list, or
/// one JSON object on each line. Errors are [ProblemException]s.
final class BatchFormat {
  private static final String OPERATIONS = "operations";
  private static final String OUTCOMES = "outcomes";

  /// More than the names and values of an operation.
  private static final int MAX_TOKENS = 50;

  private static final BoundedJson LINE = new BoundedJson(MAX_TOKENS, MAX_TOKENS, "");

  private final int maxOperations;
  private final BoundedJson json;

  /// @param setting the setting that `maxOperations` comes from; empty if there is none
  BatchFormat(int maxOperations, String setting) {
    this.maxOperations = maxOperations;
    this.json = new BoundedJson((maxOperations + 1L) * MAX_TOKENS, maxOperations, setting);
  }

  /// The operations in a body, each as the argument for [#objectOf].
  List<?> operations(Value body) {
    List<?> operations =
        isLines(body)
            ? text(body).lines().filter(line -> !line.isBlank()).limit(maxOperations + 1L).toList()
            : elements(body);
    if (operations.size() > maxOperations) {
      throw json.tooLong(OPERATIONS);
    }
    if (operations.isEmpty()) {
      throw ProblemException.badRequest("The body has no operations.");
    }
    return operations;
  }

  private static boolean isLines(Value body) {
    return body.contentType().toLowerCase(Locale.ROOT).startsWith(ListQuery.LINES_TYPE);
  }

  private static String text(Value body) {
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(body.bytes())).toString();
    } catch (CharacterCodingException _) {
      throw ProblemException.badRequest("The body is not text in UTF-8.");
    }
  }

  private List<Object> elements(Value body) {
    JsonObject whole = json.parse(body.bytes(), "The body");
    if (!(whole.getValue(OPERATIONS) instanceof JsonArray operations)) {
      throw ProblemException.badRequest("The body is not a JSON object with the list operations.");
    }
    new JsonBody(whole).requireKnown(List.of(OPERATIONS));
    return operations.stream().toList();
  }

  /// @param operation an element of the list, or a line
  static JsonObject objectOf(Object operation) {
    return switch (operation) {
      case JsonObject object -> object;
      case String line -> LINE.parse(line.getBytes(StandardCharsets.UTF_8), "The operation");
      case null, default ->
          throw ProblemException.badRequest("The operation is not a JSON object.");
    };
  }

  /// The key that an operation names, valid or not; empty if it names none.
  static String keyOf(JsonObject operation) {
    return operation.getValue("key") instanceof String key ? key : "";
  }

  /// Makes the answer from the outcomes, in the form of the request's body.
  static Function<List<JsonObject>, Response> answerTo(Value body) {
    return isLines(body) ? BatchFormat::linesOf : BatchFormat::documentOf;
  }

  private static Response documentOf(List<JsonObject> outcomes) {
    var document = new ListDocument(OUTCOMES);
    outcomes.forEach(document::add);
    return response(200, "application/json", document.end(new JsonObject()));
  }

  private static Response linesOf(List<JsonObject> outcomes) {
    Buffer lines = Buffer.buffer();
    outcomes.forEach(each -> lines.appendBuffer(each.toBuffer()).appendByte((byte) '\n'));
    return response(200, ListQuery.LINES_TYPE, lines);
  }

  static Response response(int status, String type, Buffer body) {
    return Response.ok(body).status(status).header(HttpHeaders.CONTENT_TYPE, type).build();
  }
}
