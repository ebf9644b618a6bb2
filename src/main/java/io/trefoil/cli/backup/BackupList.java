package io.trefoil.cli.backup;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.backup.file.Backups;
import io.trefoil.cli.console.OneLine;
import io.trefoil.cli.console.Table;
import java.util.List;

/// The output of `trefoil restore --list`.
final class BackupList {

  private static final List<String> COLUMNS =
      List.of("backup", "state", "cluster", "prefix", "records", "size", "clusterId", "replaces");

  private BackupList() {}

  /// One object for each folder.
  static ArrayNode json(List<Backups.Folder> folders) {
    ArrayNode rows = JsonNodeFactory.instance.arrayNode();
    for (Backups.Folder folder : folders) {
      ObjectNode row = rows.addObject().put("backup", folder.name());
      switch (folder) {
        case Backups.Finished(_, var origin, var prefix, var begun, long records, long bytes, _) ->
            row.put("state", "finished")
                .put("cluster", origin.cluster())
                .put("clusterId", origin.clusterId())
                .put("replaces", origin.replaces())
                .put("prefix", prefix)
                .put("begun", begun.toString())
                .put("records", records)
                .put("bytes", bytes)
                .put("size", Table.size(bytes));
        case Backups.Unfinished _ -> row.put("state", "unfinished");
        case Backups.Unreadable(_, var reason, _) ->
            row.put("state", "unreadable").put("reason", reason);
      }
    }
    return rows;
  }

  /// The same as a table, without the columns that are empty in all rows.
  static String text(ArrayNode rows) {
    List<String> columns =
        COLUMNS.stream()
            .filter(
                column -> rows.valueStream().anyMatch(row -> !row.path(column).asText().isEmpty()))
            .toList();
    var table = new Table(columns);
    rows.forEach(
        row ->
            table.row(
                columns.stream().map(column -> OneLine.of(row.path(column).asText())).toList()));
    return rows.isEmpty() ? "no backups" : String.join("\n", table.lines());
  }
}
