package io.trefoil.cli.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.client.http.HttpCall;
import io.trefoil.runtime.settings.Replication;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// `trefoil replication`: changes the number of copies in a running cluster.
@Command(
    name = "replication",
    header = "Change the number of copies of each key: 3 or 5.",
    description =
        "With 3 copies any one node may fail, with 5 any two. Clients are served while"
            + " copies are made or erased. 5 copies need 5 active members.",
    footer = {
      "  trefoil replication 5",
      "  trefoil await-stable --wait 600   # until the copies are made"
    })
public final class ReplicationCommand extends ResultCommand {

  @Mixin private EndpointOptions nodes;

  @Parameters(paramLabel = "COPIES", description = "3 or 5.")
  private int copies;

  @Override
  protected void run() {
    Optional<String> refusal = Replication.refusalOf(copies);
    if (refusal.isPresent()) {
      throw new CommandFailedException(ExitCode.USAGE, "COPIES " + refusal.get());
    }
    ObjectNode order = document().put("copies", copies);
    nodes.send(HttpCall.post("/v1/cluster/replication", order.toString()));
    printResult(
        order.put("outcome", "done"),
        "each key gets " + copies + " copies; 'trefoil await-stable' waits for that");
  }
}
