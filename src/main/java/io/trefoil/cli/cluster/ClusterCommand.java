package io.trefoil.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.console.JsonTable;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.client.http.HttpCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `trefoil cluster`: shows the cluster as one node sees it.
@Command(
    name = "cluster",
    aliases = "status",
    header = "Show the cluster as one node sees it.",
    description =
        "Says how the cluster is, and what to do. Then shows the members and the state of the"
            + " data. --json has more, such as ids and the addresses for peers.",
    footer = {
      "  trefoil cluster",
      "  trefoil cluster --endpoint localhost:8081   # as another node sees it",
      "  trefoil cluster --events                    # what has happened lately",
      "  trefoil cluster --watch                     # then print each new event",
      "  trefoil cluster --json"
    })
public final class ClusterCommand extends ResultCommand {

  @Mixin private EndpointOptions nodes;

  @Option(
      names = "--watch",
      description =
          "Then print a line for each event, until Ctrl-C. With --json, each line is a JSON"
              + " object.")
  private boolean watch;

  @Option(
      names = "--events",
      description = "List the recent events in place of the state, with who gave which command.")
  private boolean listsEvents;

  @Override
  protected void run() throws InterruptedException {
    JsonNode view =
        listsEvents
            ? nodes.json(HttpCall.get("/v1/cluster/timeline"), "events")
            : nodes.json(HttpCall.get("/v1/cluster"), "members");
    if (isJson()) {
      if (watch) {
        console.print(view.toString());
      } else {
        console.json(view);
      }
    } else if (listsEvents) {
      EventList.lines(view).forEach(console::print);
      view.path("missing")
          .forEach(
              name ->
                  console.message(
                      "the latest events of " + JsonTable.text(name) + " are not known"));
      if (view.has("since")) {
        console.message(
            "events before this node's start at "
                + JsonTable.text(view.get("since"))
                + " may be missing");
      }
    } else {
      ClusterText.lines(view, nodes::addedTo).forEach(console::print);
    }
    if (watch) {
      new EventWatch(console, isJson()).follow(nodes);
    }
  }
}
