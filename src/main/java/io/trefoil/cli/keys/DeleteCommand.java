package io.trefoil.cli.keys;

import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.client.KeyJson;
import io.trefoil.cli.console.Console;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OneLine;
import io.trefoil.cli.console.OutputOptions;
import io.trefoil.client.Operation;
import io.trefoil.core.model.Key;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// `trefoil delete`: removes one key.
@Command(
    name = "delete",
    header = "Remove one key.",
    description = "If the key has no value, the exit code is 1.",
    footer = {
      "  trefoil delete greeting",
      "  trefoil delete greeting --if-match ETAG   # only if it still has this version"
    })
public final class DeleteCommand implements Callable<Integer> {

  @Mixin private EndpointOptions nodes;
  @Mixin private OutputOptions output;
  @Mixin private ChangeOptions change;

  @Parameters(
      paramLabel = "KEY",
      converter = KeyConverter.class,
      description = "The key, 1 to 512 bytes of UTF-8.")
  private Key key;

  private final Console console;

  public DeleteCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    var done = nodes.run(Operation.delete(key.text()).with(change.options()));
    if (output.json()) {
      console.json(KeyJson.summary(key, done.answer()));
    } else {
      console.print("deleted " + OneLine.of(key.text()));
    }
    return ExitCode.OK.code();
  }
}
