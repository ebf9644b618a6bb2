package io.trefoil.cli.recovery;

import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.client.KeyJson;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.client.Operation;
import io.trefoil.client.Response;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `trefoil recovery export`: prints one value that was overwritten after a split.
@Command(
    name = "export",
    header = "Print one value that was overwritten after a split.",
    description = "Prints exactly its bytes. With --json: as 'trefoil get --json'.",
    footer = "  trefoil recovery export KEY VERSION | trefoil put KEY   # make it count again")
public final class RecoveryExportCommand extends ResultCommand {

  @Mixin private EndpointOptions nodes;
  @Mixin private OtherVersionParameters value;

  @Override
  protected void run() {
    Response done = nodes.run(Operation.get(value.place().text())).answer();
    if (isJson()) {
      console.json(KeyJson.withValue(value.place(), done));
    } else {
      console.out().writeBytes(done.body());
      console.out().flush();
    }
  }
}
