package io.trefoil.cli.recovery;

import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.client.KeyJson;
import io.trefoil.cli.console.Console;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OutputOptions;
import io.trefoil.client.Operation;
import io.trefoil.client.http.Answer;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `trefoil recovery export`: prints one value that lost after a split.
@Command(
    name = "export",
    header = "Print one value that lost after a split.",
    description = "Prints exactly its bytes. With --json: as 'trefoil get --json'.",
    footer = "  trefoil recovery export KEY VERSION | trefoil put KEY   # make it count again")
public final class RecoveryExportCommand implements Callable<Integer> {

  @Mixin private EndpointOptions nodes;
  @Mixin private OutputOptions output;
  @Mixin private OtherVersionParameters value;

  private final Console console;

  public RecoveryExportCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    Answer.Done done = nodes.run(Operation.get(value.place().text())).answer();
    if (output.json()) {
      console.json(KeyJson.withValue(value.place(), done));
    } else {
      console.out().writeBytes(done.body());
      console.out().flush();
    }
    return ExitCode.OK.code();
  }
}
