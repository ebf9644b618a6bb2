package io.trefoil.cli.simulate;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.Progress;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.simulation.lab.TraceDigest;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `trefoil lab traces`: shows whether a change of the code altered the protocol's behaviour.
@Command(
    name = "traces",
    header = "Print a hash of the protocol's behaviour in each scenario.",
    description =
        "The hash covers everything that happens in the runs of these seeds. It must be the same"
            + " before and after a change that should not affect behaviour.",
    footer = {
      "  trefoil lab traces",
      "  trefoil lab traces --scenarios mayhem,create --seeds 1..9"
    })
public final class LabTracesCommand extends ResultCommand {

  @Option(
      names = "--scenarios",
      split = ",",
      paramLabel = "NAME",
      description = "Only these scenarios of 'trefoil simulate'. Default: all.")
  private List<String> scenarios = TraceDigest.scenarios();

  @Option(
      names = "--seeds",
      paramLabel = "A..B",
      defaultValue = "1..200",
      description = "One run for each seed from A to B. Default: ${DEFAULT-VALUE}.")
  private SeedRange seeds;

  @Override
  protected void run() {
    ObjectNode json = document();
    try (Progress progress = Progress.of(console, "Simulating", scenarios.size())) {
      for (String scenario : scenarios) {
        String hash = "%016x".formatted(TraceDigest.of(scenario, seeds.seeds()).hash());
        json.put(scenario, hash);
        if (!isJson()) {
          console.print(hash + " " + scenario);
        }
        progress.step(1);
      }
    } catch (IllegalArgumentException e) {
      throw new CommandFailedException(ExitCode.USAGE, e.getMessage());
    }
    if (isJson()) {
      console.json(json);
    }
  }
}
