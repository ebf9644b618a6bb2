package io.trefoil.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.console.JsonTable;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.client.http.HttpCall;
import java.util.List;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `trefoil preview`: shows how much data would move if a node joined or left.
@Command(
    name = "preview",
    header = "Show how much data would move if a node joined or left.",
    description =
        "Shows partitions, bytes, and how evenly the data would be spread. Nothing is changed.",
    footer = {
      "  trefoil preview --join node-4",
      "  trefoil preview --join node-4 --weight 2 --zone east",
      "  trefoil preview --leave node-2"
    })
public final class PreviewCommand extends ResultCommand {

  private static final List<String> FIELDS =
      List.of("epoch", "partitions", "newReplicas", "total", "bytes", "peakToMean");

  private static final List<String> COLUMNS = List.of("name", "before", "after");

  @Mixin private EndpointOptions nodes;

  @ArgGroup(multiplicity = "1")
  private Change change;

  @Option(
      names = "--weight",
      paramLabel = "NUMBER",
      defaultValue = "1",
      description =
          "The weight of the joining node, relative to others. Default: ${DEFAULT-VALUE}.")
  private int weight;

  @Option(
      names = "--zone",
      paramLabel = "NAME",
      defaultValue = "",
      description = "The zone of the joining node. Default: none.")
  private String zone;

  /// The change: exactly one of the two options.
  static final class Change {

    @Option(names = "--join", paramLabel = "NAME", description = "A node that would join.")
    private String join;

    @Option(names = "--leave", paramLabel = "NAME", description = "A member that would leave.")
    private String leave;
  }

  @Override
  protected void run() {
    JsonNode view = nodes.json(HttpCall.post("/v1/cluster:preview", body().toString()));
    if (isJson()) {
      console.json(view);
    } else {
      JsonTable.lines(view, FIELDS).forEach(console::print);
      console.print("");
      JsonTable.of(view.path("members"), COLUMNS).lines().forEach(console::print);
    }
  }

  private ObjectNode body() {
    ObjectNode body = document();
    if (change.leave != null) {
      return body.put("leave", change.leave);
    }
    body.putObject("join").put("name", change.join).put("weight", weight).put("zone", zone);
    return body;
  }
}
