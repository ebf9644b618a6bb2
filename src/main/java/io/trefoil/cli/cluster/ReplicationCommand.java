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

/// `trefoil replication`: changes the number of replicas in a running cluster.
@Command(
    name = "replication",
    header = "Change the replication factor, the number of replicas of each key: 3 or 5.",
    description =
        "With 3 replicas any one node may fail, with 5 any two. Clients are served while"
            + " replicas are made or erased. 5 replicas need 5 active members.",
    footer = {
      "  trefoil replication 5",
      "  trefoil await-stable --wait 600   # until the replicas are made"
    })
public final class ReplicationCommand extends ResultCommand {

  @Mixin private EndpointOptions nodes;

  @Parameters(paramLabel = "REPLICAS", description = "3 or 5.")
  private int replicas;

  @Override
  protected void run() {
    Optional<String> refusal = Replication.refusalOf(replicas);
    if (refusal.isPresent()) {
      throw new CommandFailedException(ExitCode.USAGE, "REPLICAS " + refusal.get());
    }
    ObjectNode body = document().put("replication", replicas);
    nodes.send(HttpCall.post("/v1/cluster/replication", body.toString()));
    printResult(
        body.put("outcome", "done"),
        "each key gets "
            + replicas
            + nodes.addedTo(" replicas; 'trefoil await-stable' waits for that"));
  }
}
