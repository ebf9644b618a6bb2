package io.trefoil.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.console.JsonTable;
import io.trefoil.cli.console.Table;
import io.trefoil.cli.console.TextWidth;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The answer of `GET /v1/cluster` for people: the summary, the members, and the other facts.
final class ClusterText {

  private static final List<String> FIELDS =
      List.of(
          "name",
          "id",
          "epoch",
          "version",
          "versionHeldBy",
          "state",
          "replaces",
          "stable",
          "replication",
          "lastBackup",
          "council",
          "steward",
          "partitions",
          "waitingFor",
          "damaged",
          "setAsideAt",
          "outdated",
          "awaited");

  private ClusterText() {}

  /// The lines, within [TextWidth#COLUMNS].
  ///
  /// @param commands completes the commands that a text suggests
  static List<String> lines(JsonNode view, UnaryOperator<String> commands) {
    JsonNode summary = view.path("summary");
    List<String> lines = new ArrayList<>(finding(summary, "", commands));
    summary
        .path("problems")
        .valueStream()
        .skip(1)
        .forEach(problem -> lines.addAll(finding(problem, "Also:  ", commands)));
    lines.addAll(members(withDecommissioned(view)).fittedLines());
    lines.add("");
    List<String> joins = joins(view.path("activities"));
    if (!joins.isEmpty()) {
      lines.addAll(joins);
      lines.add("");
    }
    lines.addAll(JsonTable.lines(facts(view.deepCopy()), FIELDS));
    return lines;
  }

  /// One paragraph, with the empty line after it.
  private static List<String> finding(JsonNode json, String label, UnaryOperator<String> commands) {
    List<String> lines =
        new ArrayList<>(TextWidth.wrap(label, JsonTable.text(json.path("message"))));
    lines.addAll(TextWidth.wrap("Why:   ", commands.apply(JsonTable.text(json.path("reason")))));
    lines.addAll(TextWidth.wrap("To do: ", commands.apply(JsonTable.text(json.path("advice")))));
    if (!lines.isEmpty()) {
      lines.add("");
    }
    return lines;
  }

  /// One paragraph for each joining member, because the summary may be about something worse.
  private static List<String> joins(JsonNode activities) {
    return activities
        .valueStream()
        .filter(activity -> activity.path("kind").asText().equals("join"))
        .map(
            join ->
                "%s Partitions left: %d of %d."
                    .formatted(
                        JsonTable.text(join.path("message")),
                        join.path("total").asLong() - join.path("done").asLong(),
                        join.path("total").asLong()))
        .sorted()
        .flatMap(text -> TextWidth.wrap("", text).stream())
        .toList();
  }

  private static JsonNode withDecommissioned(JsonNode view) {
    JsonNode members = view.path("members").deepCopy();
    for (JsonNode member : members) {
      if (view.path("decommissioned").valueStream().anyMatch(member.path("name")::equals)
          && !member.hasNonNull("status")) {
        ((ObjectNode) member).put("status", "decommissioned");
      }
    }
    return members;
  }

  /// A column that would tell the members apart no further is left out.
  private static Table members(JsonNode members) {
    for (JsonNode member : members) {
      if (member.hasNonNull("bytes")) {
        ((ObjectNode) member).put("size", Table.size(member.get("bytes").asLong()));
      }
      if (member.hasNonNull("diskUsePercent")) {
        ((ObjectNode) member).put("disk", member.get("diskUsePercent").asInt() + " %");
      }
      JsonNode load = member.path("load");
      ((ObjectNode) member)
          .put("cpu", percent(load.path("cpuCores"), load.path("cpuLimitCores")))
          .put("memory", percent(load.path("memoryBytes"), load.path("memoryLimitBytes")));
    }
    List<String> columns =
        new ArrayList<>(
            List.of(
                "name",
                "state",
                "status",
                "zone",
                "machine",
                "replicas",
                "keys",
                "size",
                "disk",
                "cpu",
                "memory",
                "http",
                "release"));
    Stream.of("protocolVersion", "epoch")
        .filter(field -> kinds(members, field) > 1)
        .forEach(columns::add);
    if (kinds(members, "name") < members.size()) {
      columns.add("id");
    }
    return JsonTable.byName(members, columns);
  }

  private static long kinds(JsonNode members, String field) {
    return members.valueStream().map(member -> member.path(field)).distinct().count();
  }

  /// Empty if one of the numbers is unknown.
  private static String percent(JsonNode used, JsonNode limit) {
    return used.isNumber() && limit.asDouble() > 0
        ? Math.round(100 * used.asDouble() / limit.asDouble()) + " %"
        : "";
  }

  private static JsonNode facts(ObjectNode view) {
    Map<JsonNode, JsonNode> names = new HashMap<>();
    view.path("members").forEach(member -> names.put(member.path("id"), member.path("name")));
    view.put(
        "council",
        view.path("council")
            .valueStream()
            .map(id -> names.getOrDefault(id, id).asText())
            .sorted()
            .collect(Collectors.joining(" ")));
    view.put("lastBackup", BackupAge.of(view.path("lastBackup")));
    view.set("steward", names.getOrDefault(view.path("steward"), view.path("steward")));
    view.withObjectProperty("partitions").removeIf(count -> count.asInt() == 0);
    // The count never falls again. The summary has it for as long as it matters.
    view.withObjectProperty("partitions").remove("forced");
    return view;
  }
}
