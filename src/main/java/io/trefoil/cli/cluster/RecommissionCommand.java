package io.trefoil.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.console.ResultCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// `trefoil recommission`: cancels a decommission.
@Command(
    name = "recommission",
    header = "Cancel a decommission: the member gets its share of the ring back.",
    description =
        "Data that was moved away moves back. A node that has left the cluster may join again.",
    footer = {"  trefoil recommission node-4"})
public final class RecommissionCommand extends ResultCommand {

  @Mixin private EndpointOptions nodes;

  @Parameters(paramLabel = "NAME", description = "The member's name.")
  private String name;

  @Override
  protected void run() {
    JsonNode member = nodes.json(MemberCall.of(name, "recommission"), "replicas");
    printResult(
        member,
        name
            + (member.has("status")
                ? " stays in the cluster"
                : " joins the cluster as soon as it runs"));
  }
}
