package io.trefoil.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.console.JsonTable;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.client.http.HttpCall;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `trefoil ring`: shows each member's share of the ring.
@Command(
    name = "ring",
    header = "Show each member's share of the ring.",
    description =
        "Shows how evenly the data is spread, and how many partitions are moving. --json also lists"
            + " the replicas of each partition.",
    footer = {"  trefoil ring", "  trefoil ring --json"})
public final class RingCommand extends ResultCommand {

  private static final List<String> FIELDS = List.of("epoch", "partitions", "replication");

  private static final List<String> COLUMNS =
      List.of("name", "id", "zone", "weight", "status", "replicas", "share");

  @Mixin private EndpointOptions nodes;

  @Override
  protected void run() {
    JsonNode view = nodes.json(HttpCall.get("/v1/cluster/ring"), "members");
    if (isJson()) {
      console.json(view);
    } else {
      JsonTable.lines(view, FIELDS).forEach(console::print);
      console.print("moving       " + view.path("moving").size());
      console.print("");
      JsonTable.byName(view.path("members"), COLUMNS).lines().forEach(console::print);
    }
  }
}
