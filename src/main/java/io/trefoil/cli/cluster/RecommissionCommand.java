package io.trefoil.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.console.Console;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OutputOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// `trefoil recommission`: cancels a decommission.
@Command(
    name = "recommission",
    header = "Cancel a decommission: the member gets its share of the ring back.",
    description = "Data that was moved away moves back.",
    footer = {"  trefoil recommission node-4"})
public final class RecommissionCommand implements Callable<Integer> {

  @Mixin private EndpointOptions nodes;
  @Mixin private OutputOptions output;

  @Parameters(paramLabel = "NAME", description = "The member's name.")
  private String name;

  private final Console console;

  public RecommissionCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    JsonNode member = nodes.json(MemberCall.of(name, "recommission"), "replicas");
    if (output.json()) {
      console.json(member);
    } else {
      console.print(name + " stays in the cluster");
    }
    return ExitCode.OK.code();
  }
}
