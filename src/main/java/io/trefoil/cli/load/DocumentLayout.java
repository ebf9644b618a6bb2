package io.trefoil.cli.load;

import com.fasterxml.jackson.databind.JsonNode;
import io.trefoil.cli.console.OneLine;
import io.trefoil.core.model.Key;
import java.util.Optional;
import java.util.OptionalInt;

/// How the rows of a table, or JSON documents, become records.
///
/// @param field the column or field that has the key. Dots lead into nested objects
/// @param separator stands between the columns of CSV; empty to take it from the header
/// @param firstLine the line with the header of CSV, or with the first record of TSV; empty if
///   nothing stands above it
public record DocumentLayout(String field, Optional<Character> separator, OptionalInt firstLine) {

  /// For the formats that have keys of their own.
  public static final DocumentLayout NONE = of("");

  /// The layout of a file for which only the key is named.
  static DocumentLayout of(String field) {
    return new DocumentLayout(field, Optional.empty(), OptionalInt.empty());
  }

  /// The key of a document.
  ///
  /// @throws IllegalArgumentException with the reason, if it has no valid one
  Key keyOf(JsonNode document) {
    if (!document.isObject()) {
      throw new IllegalArgumentException("the document is not a JSON object");
    }
    JsonNode id = document.path(field);
    if (id.isMissingNode()) {
      id = document;
      for (String step : field.split("\\.", -1)) {
        id = id.path(step);
      }
    }
    if (id.isTextual() && !id.asText().isEmpty() || id.isNumber()) {
      return new Key(id.asText());
    }
    throw new IllegalArgumentException(
        id.isMissingNode()
            ? "there is no field '%s'; the document has %s%s"
                .formatted(field, fieldsOf(document), forArrayIn(document))
            : id.isObject() && !id.isEmpty()
                ? "'%s' is an object; name a field in it, as in --key '%1$s.%s'"
                    .formatted(field, OneLine.of(id.fieldNames().next()))
                : "'%s' is %.40s; a key must be text or a number"
                    .formatted(field, OneLine.json(id)));
  }

  /// The advice for records that are an array in this field of a document.
  static String forArray(String name) {
    return "; for an array inside a document, use jq -c '.%s[]' FILE | trefoil load -"
        .formatted(OneLine.of(name));
  }

  private static String forArrayIn(JsonNode document) {
    return document
        .propertyStream()
        .filter(each -> each.getValue().path(0).isObject())
        .findFirst()
        .map(each -> forArray(each.getKey()))
        .orElse("");
  }

  private static String fieldsOf(JsonNode document) {
    return "%.200s"
        .formatted(
            OneLine.of(document.propertyStream().map(each -> each.getKey()).toList().toString()));
  }
}
