package io.trefoil.cli.local;

import io.trefoil.cli.console.Console;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OutputOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// `trefoil local start`: brings a node of a local cluster back.
@Command(
    name = "start",
    header = "Start a node of the running local cluster again.",
    description =
        "It gets the same ports, settings and folder. The command waits until it is ready. While"
            + " other nodes are down, it waits only until the node has started.",
    footer = {"  trefoil local start node-1", "  trefoil local start node-4 --data /tmp/five"})
public final class LocalStartCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;
  @Mixin private LocalNodeOptions node;
  @Mixin private OutputOptions output;

  private final Console console;

  public LocalStartCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    node.send(ControlPort.Order.START, spec, console, output.json());
    return ExitCode.OK.code();
  }
}
