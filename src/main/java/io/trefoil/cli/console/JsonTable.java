package io.trefoil.cli.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/// Shows JSON from a node as tables and lines of text. Empty columns are left out, because nodes of
/// other versions may not send all fields.
public final class JsonTable {

  private JsonTable() {}

  /// One row for each object of an array, in its order.
  ///
  /// @param objects a JSON array of objects
  /// @param fields the fields to show, in order; their names become the headings
  public static Table of(JsonNode objects, List<String> fields) {
    List<String> present =
        fields.stream()
            .filter(field -> objects.valueStream().anyMatch(o -> !text(o.path(field)).isEmpty()))
            .toList();
    Table table = new Table(present.stream().map(JsonTable::heading).toList());
    for (JsonNode object : objects) {
      List<String> cells = new ArrayList<>();
      present.forEach(field -> cells.add(text(object.path(field))));
      table.row(cells);
    }
    return table;
  }

  /// One row for each member of the cluster, ordered by name.
  public static Table byName(JsonNode members, List<String> fields) {
    List<JsonNode> sorted =
        members
            .valueStream()
            .sorted(Comparator.comparing(member -> member.path("name").asText()))
            .toList();
    return of(JsonNodeFactory.instance.arrayNode().addAll(sorted), fields);
  }

  /// Each field that has a value: its name and the value, within [TextWidth#COLUMNS].
  public static List<String> lines(JsonNode object, List<String> fields) {
    List<String> present =
        fields.stream().filter(field -> !text(object.path(field)).isEmpty()).toList();
    int widest = present.stream().mapToInt(String::length).max().orElse(0);
    return present.stream()
        .flatMap(
            field ->
                TextWidth.wrap(
                    field + " ".repeat(widest - field.length() + 2), parts(object.get(field), ", "))
                    .stream())
        .toList();
  }

  /// A value as text. An object is written as its fields with their values.
  public static String parts(JsonNode value, String separator) {
    return value.isObject()
        ? value
            .propertyStream()
            .map(part -> part.getKey() + " " + text(part.getValue()))
            .collect(Collectors.joining(separator))
        : text(value);
  }

  /// A value as text; empty if it is missing or null.
  public static String text(JsonNode value) {
    if (value.isArray()) {
      return value.valueStream().map(JsonTable::text).collect(Collectors.joining(" "));
    }
    return switch (value.getNodeType()) {
      case BOOLEAN -> value.booleanValue() ? "yes" : "no";
      case MISSING, NULL -> "";
      case OBJECT, POJO -> value.toString();
      case STRING -> OneLine.of(value.asText());
      case ARRAY, BINARY, NUMBER -> value.asText();
    };
  }

  /// Makes a heading: `clockOffsetMs` becomes CLOCK OFFSET MS.
  private static String heading(String field) {
    return field.replaceAll("([a-z])([A-Z])", "$1 $2").toUpperCase(java.util.Locale.ROOT);
  }
}
