package io.trefoil.api.kv;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.trefoil.api.http.BoundedJson;
import io.trefoil.api.http.JsonBody;
import io.trefoil.core.model.Value;
import io.trefoil.service.problem.ProblemException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Reads the body of a batch or a transaction: one JSON document with a list of operations, or one
/// operation on each line. The whole body is read before any operation begins, so its refusal means
/// that nothing was done.
final class BatchReader {
  private static final String OPERATIONS = "operations";

  /// More than the names and values of an operation.
  private static final int MAX_TOKENS = 50;

  private static final BoundedJson LINE = new BoundedJson(MAX_TOKENS, MAX_TOKENS, "");

  private final int maxOperations;
  private final BoundedJson document;

  /// @param setting the setting that `maxOperations` comes from; empty if there is none
  BatchReader(int maxOperations, String setting) {
    this.maxOperations = maxOperations;
    this.document = new BoundedJson((maxOperations + 1L) * MAX_TOKENS, maxOperations, setting);
  }

  /// Whether a body has one operation on each line. Its answer then has that form too.
  static boolean isLines(Value body) {
    return body.contentType().toLowerCase(Locale.ROOT).startsWith(ListQuery.LINES_TYPE);
  }

  /// @throws ProblemException if the body as a whole is wrong
  List<OperationFields> operations(Value body) {
    List<OperationFields> operations =
        isLines(body)
            ? text(body)
                .lines()
                .filter(line -> !line.isBlank())
                .limit(maxOperations + 1L)
                .map(BatchReader::line)
                .toList()
            : list(body);
    if (operations.size() > maxOperations) {
      throw document.tooLong(OPERATIONS);
    }
    if (operations.isEmpty()) {
      throw ProblemException.badRequest("The body has no operations.");
    }
    return operations;
  }

  private static String text(Value body) {
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(body.bytes())).toString();
    } catch (CharacterCodingException _) {
      throw ProblemException.badRequest("The body is not text in UTF-8.");
    }
  }

  private static OperationFields line(String line) {
    try {
      return LINE.read(
          line.getBytes(StandardCharsets.UTF_8), "The operation", OperationFields::read);
    } catch (ProblemException flaw) {
      return OperationFields.malformed(flaw);
    }
  }

  private List<OperationFields> list(Value body) {
    Document whole = document.read(body.bytes(), "The body", Document::read);
    if (whole.operations.isEmpty()) {
      throw ProblemException.badRequest("The body is not a JSON object with the list operations.");
    }
    whole.names.forEach(name -> JsonBody.requireKnown(name, List.of(OPERATIONS)));
    return whole.operations.get();
  }

  /// @param names those of all its fields
  /// @param operations empty if it has no such list
  private record Document(List<String> names, Optional<List<OperationFields>> operations) {
    static Document read(JsonParser json) throws IOException {
      List<String> names = new ArrayList<>();
      Optional<List<OperationFields>> operations = Optional.empty();
      while (json.nextToken() == JsonToken.FIELD_NAME) {
        names.add(json.currentName());
        if (json.nextToken() == JsonToken.START_ARRAY && names.getLast().equals(OPERATIONS)) {
          operations = Optional.of(new ArrayList<>());
          while (json.nextToken() != JsonToken.END_ARRAY) {
            operations.get().add(OperationFields.read(json));
          }
        }
        json.skipChildren();
      }
      return new Document(names, operations);
    }
  }
}
