package io.trefoil.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.console.Console;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OutputOptions;
import io.trefoil.client.http.HttpCall;
import java.util.concurrent.Callable;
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
      "  trefoil cluster --watch                     # then print each new event",
      "  trefoil cluster --json"
    })
public final class ClusterCommand implements Callable<Integer> {

  @Mixin private EndpointOptions nodes;
  @Mixin private OutputOptions output;

  @Option(
      names = "--watch",
      description =
          "Then print a line for each event, until Ctrl-C. With --json, each line is a JSON"
              + " object.")
  private boolean watch;

  private final Console console;

  public ClusterCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws InterruptedException {
    JsonNode view = nodes.json(HttpCall.get("/v1/cluster"), "members");
    if (output.json()) {
      if (watch) {
        console.print(view.toString());
      } else {
        console.json(view);
      }
    } else {
      ClusterText.lines(view).forEach(console::print);
    }
    if (watch) {
      new EventWatch(console, output.json()).follow(nodes);
    }
    return ExitCode.OK.code();
  }
}
