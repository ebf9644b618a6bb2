package io.trefoil.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.JsonTable;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.client.http.HttpCall;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `trefoil council force`: continues after the council has lost its majority.
@Command(
    name = "force",
    header = "Continue without the council's majority: the last resort.",
    description =
        "Use this only if a majority of the council is permanently lost. The node that you ask may be the one that is cut off,"
            + " so first ask the other nodes, on their own machines, and stop the named nodes for good. It is refused while that"
            + " majority answers, and unless --give-up names all its lost members. It waits until they have been silent for 10 s.",
    footer = {"  trefoil council force --give-up node-2,node-3   # explains the risk first"})
public final class CouncilForceCommand extends ResultCommand {

  private static final List<String> WARNING =
      List.of(
          "first ask the other nodes, on their own machines: this one may be the one that is cut off.",
          "If one of them serves keys, repair the network instead. Else stop the named nodes for good.",
          "This makes one node continue with a cluster map that no other member has accepted.",
          "Map changes that only the members given up had accepted are lost. Where they were",
          "the majority of a partition's replicas, writes that only they had are lost.",
          "If they still run, they go on as a second cluster, and all its writes are given up too.",
          "Do this once, for the whole cluster, at one node that reaches all remaining members.",
          "A node that is cut off has an old map: keys that have moved since would be lost.");

  /// The node waits until the lost members have been silent for this long.
  private static final Duration NODE_WAITS = Duration.ofSeconds(10);

  @Mixin private EndpointOptions nodes;

  @Option(
      names = "--give-up",
      required = true,
      split = ",",
      paramLabel = "NAME",
      description =
          "The names of the lost members. All lost members of the council must be among them.")
  private List<String> givenUp;

  @Option(names = "--yes", description = "Do it. Without --yes, only the warning is printed.")
  private boolean yes;

  @Override
  protected void run() {
    WARNING.forEach(console::message);
    console.message("members to give up: " + String.join(", ", givenUp));
    if (!yes) {
      throw new CommandFailedException(
          ExitCode.USAGE, "nothing was done; after these steps, add --yes to do it");
    }
    JsonNode view =
        nodes
            .send(
                HttpCall.post("/v1/cluster/council:force", body().toString()).expecting(),
                NODE_WAITS)
            .json();
    if (isJson()) {
      console.json(view);
    } else {
      console.print("the cluster continues without " + String.join(", ", givenUp));
      JsonTable.lines(view, List.of("epoch", "council", "forcedEpoch")).forEach(console::print);
    }
  }

  private ObjectNode body() {
    ObjectNode body = document();
    givenUp.forEach(body.putArray("giveUp")::add);
    return body;
  }
}
