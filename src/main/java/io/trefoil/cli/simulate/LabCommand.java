package io.trefoil.cli.simulate;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.Progress;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.simulation.lab.MembershipPlan;
import io.trefoil.simulation.lab.MembershipRow;
import io.trefoil.simulation.lab.MembershipTrial;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `trefoil lab`: measures the traffic and the detection times of membership, in virtual time.
@Command(
    name = "lab",
    subcommands = {LabSpeedCommand.class, LabStoreCommand.class, LabTracesCommand.class},
    header = "Measure the protocol in virtual time, and print a table.",
    description =
        "Without a further command it measures membership: how fast crashes are detected, how often"
            + " detection is wrong, how many bytes are sent, and how fast network splits heal. Each"
            + " cluster size is combined with each rate of packet loss. 'lab speed' measures the"
            + " simulator, 'lab store' the repair of a large store.",
    footer = {
      "  trefoil lab",
      "  trefoil lab --nodes 3,10,100,1000 --loss 0,5,10,30 --hours 100",
      "  trefoil lab --nodes 10000 --settled",
      "  trefoil lab speed --nodes 1000",
      "  trefoil lab store --nodes 200 --keys 100000"
    })
public final class LabCommand extends ResultCommand {

  @Option(
      names = "--nodes",
      split = ",",
      paramLabel = "N",
      defaultValue = "3,10,100",
      description = "Cluster sizes, 3 to 10,000. Default: ${DEFAULT-VALUE}.")
  private List<Integer> nodes;

  @Option(
      names = "--loss",
      split = ",",
      paramLabel = "PERCENT",
      defaultValue = "0,5,10,30",
      description = "The percentage of packets that are lost. Default: ${DEFAULT-VALUE}.")
  private List<Integer> losses;

  @Option(
      names = "--hours",
      paramLabel = "H",
      defaultValue = "10",
      description =
          "The minimum number of node-hours in which false deaths are counted, for each row."
              + " Default: ${DEFAULT-VALUE}.")
  private int hours;

  @Option(
      names = "--seed",
      paramLabel = "SEED",
      defaultValue = "1",
      description = "The seed of all random decisions. Default: ${DEFAULT-VALUE}.")
  private long seed;

  @Option(
      names = "--settled",
      description =
          "Nodes start with the full member list instead of joining, and a split separates ten of"
              + " them instead of half. With thousands of nodes this saves most of the time.")
  private boolean settled;

  @Override
  protected void run() {
    List<MembershipPlan> plans = plans();
    ArrayNode json = JsonNodeFactory.instance.arrayNode();
    try (Progress progress = Progress.of(console, "Measuring", plans.size())) {
      if (!isJson()) {
        MembershipTable.headings().forEach(console::print);
      }
      for (MembershipPlan plan : plans) {
        MembershipRow row = MembershipTrial.run(plan);
        json.add(MembershipTable.json(row));
        if (!isJson()) {
          console.print(MembershipTable.line(row));
        }
        progress.step(1);
      }
    }
    if (isJson()) {
      console.json(json);
    }
  }

  private List<MembershipPlan> plans() {
    List<MembershipPlan> plans = new ArrayList<>();
    try {
      for (int size : nodes) {
        for (int loss : losses) {
          MembershipPlan plan = MembershipPlan.of(seed, size, loss / 100.0, hours);
          plans.add(settled ? plan.amongJoined() : plan);
        }
      }
    } catch (IllegalArgumentException e) {
      throw new CommandFailedException(ExitCode.USAGE, e.getMessage());
    }
    return plans;
  }
}
