package io.trefoil.cli.recovery;

import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.client.KeyJson;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.client.Operation;
import io.trefoil.client.Response;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `trefoil recovery discard`: deletes one value that was overwritten after a split.
@Command(
    name = "discard",
    header = "Delete one value that was overwritten after a split.",
    description = "The key itself stays as it is.",
    footer = "  trefoil recovery discard KEY VERSION")
public final class RecoveryDiscardCommand extends ResultCommand {

  @Mixin private EndpointOptions nodes;
  @Mixin private OtherVersionParameters value;

  @Override
  protected void run() {
    Response done = nodes.run(Operation.delete(value.place().text())).answer();
    printResult(KeyJson.summary(value.place(), done), "discarded " + value);
  }
}
