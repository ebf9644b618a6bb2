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

/// `trefoil recovery discard`: deletes one value that lost after a split.
@Command(
    name = "discard",
    header = "Delete one value that lost after a split.",
    description = "The key itself stays as it is.",
    footer = "  trefoil recovery discard KEY VERSION")
public final class RecoveryDiscardCommand implements Callable<Integer> {

  @Mixin private EndpointOptions nodes;
  @Mixin private OutputOptions output;
  @Mixin private OtherVersionParameters value;

  private final Console console;

  public RecoveryDiscardCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    Answer.Done done = nodes.run(Operation.delete(value.place().text())).answer();
    if (output.json()) {
      console.json(KeyJson.summary(value.place(), done));
    } else {
      console.print("discarded " + value);
    }
    return ExitCode.OK.code();
  }
}
