package io.trefoil.api.kv;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.trefoil.api.http.JsonBody;
import io.trefoil.service.problem.ProblemException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The fields of one operation of a batch, as they were sent. [BatchOperation] gives them their
/// meaning.
final class OperationFields {

  /// @param text of a number too; of an object or a list, only its first character
  private record Field(String name, String text, boolean isText) {}

  private final List<Field> fields = new ArrayList<>(5);

  /// Why the operation is no JSON object. That fails only this operation.
  private final Optional<ProblemException> flaw;

  private OperationFields(Optional<ProblemException> flaw) {
    this.flaw = flaw;
  }

  static OperationFields malformed(ProblemException flaw) {
    return new OperationFields(Optional.of(flaw));
  }

  /// Reads the JSON value that begins at the parser's current token.
  static OperationFields read(JsonParser json) throws IOException {
    if (!json.isExpectedStartObjectToken()) {
      json.skipChildren();
      return malformed(ProblemException.badRequest("The operation is not a JSON object."));
    }
    var operation = new OperationFields(Optional.empty());
    while (json.nextToken() == JsonToken.FIELD_NAME) {
      String name = json.currentName();
      boolean isText = json.nextToken() == JsonToken.VALUE_STRING;
      operation.fields.add(new Field(name, json.getText(), isText));
      json.skipChildren();
    }
    return operation;
  }

  /// @throws ProblemException if the operation is no JSON object
  void requireWellFormed() {
    if (flaw.isPresent()) {
      throw flaw.get();
    }
  }

  /// @throws ProblemException if there is another field than these
  void requireKnown(List<String> known) {
    fields.forEach(field -> JsonBody.requireKnown(field.name, known));
  }

  boolean has(String name) {
    return find(name).isPresent();
  }

  /// A field that must be a text, if it is there. As in [JsonBody], null is refused.
  Optional<String> text(String name) {
    Optional<Field> field = find(name);
    if (field.isPresent() && !field.get().isText) {
      throw JsonBody.wrongType(name, "a text");
    }
    return field.map(Field::text);
  }

  /// A field of any type, as it was written.
  Optional<String> literal(String name) {
    return find(name).map(Field::text);
  }

  /// The key that the operation names, valid or not; empty text if it names none.
  String key() {
    return find("key").filter(Field::isText).map(Field::text).orElse("");
  }

  private Optional<Field> find(String name) {
    for (Field field : fields) {
      if (field.name.equals(name)) {
        return Optional.of(field);
      }
    }
    return Optional.empty();
  }
}
