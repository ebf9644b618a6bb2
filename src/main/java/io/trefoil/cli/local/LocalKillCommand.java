package io.trefoil.cli.local;

import io.trefoil.cli.console.Console;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OutputOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// `trefoil local kill`: lets one node of a local cluster crash.
@Command(
    name = "kill",
    header = "Kill one node of the running local cluster.",
    description = "The process ends at once, as in a crash (SIGKILL). Its files stay.",
    footer = {"  trefoil local kill node-1", "  trefoil local kill node-4 --data /tmp/five"})
public final class LocalKillCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;
  @Mixin private LocalNodeOptions node;
  @Mixin private OutputOptions output;

  private final Console console;

  public LocalKillCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    node.send(ControlPort.Order.KILL, spec, console, output.json());
    return ExitCode.OK.code();
  }
}
