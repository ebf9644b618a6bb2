package io.trefoil.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.console.Console;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.JsonTable;
import io.trefoil.cli.console.OutputOptions;
import io.trefoil.client.http.HttpCall;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `trefoil ring`: shows each member's share of the ring.
@Command(
    name = "ring",
    header = "Show each member's share of the ring.",
    description =
        "Shows how evenly the data is spread, and how many partitions are moving. --json also lists"
            + " the voters of each partition.",
    footer = {"  trefoil ring", "  trefoil ring --json"})
public final class RingCommand implements Callable<Integer> {

  private static final List<String> FIELDS = List.of("epoch", "partitions", "replication");

  private static final List<String> COLUMNS =
      List.of("name", "id", "zone", "weight", "standing", "primaries", "replicas", "share");

  @Mixin private EndpointOptions nodes;
  @Mixin private OutputOptions output;

  private final Console console;

  public RingCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    JsonNode view = nodes.json(HttpCall.get("/v1/cluster/ring"), "members");
    if (output.json()) {
      console.json(view);
    } else {
      JsonTable.lines(view, FIELDS).forEach(console::print);
      console.print("moving       " + view.path("moving").size());
      console.print("");
      JsonTable.byName(view.path("members"), COLUMNS).lines().forEach(console::print);
    }
    return ExitCode.OK.code();
  }
}
