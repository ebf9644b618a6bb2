package io.trefoil.cli.local;

import picocli.CommandLine.Command;

/// `trefoil local kill`: lets one node of a local cluster crash.
@Command(
    name = "kill",
    header = "Kill one node of the running local cluster.",
    description = "The process ends at once, as in a crash (SIGKILL). Its files stay.",
    footer = {"  trefoil local kill node-1", "  trefoil local kill node-4 --data /tmp/five"})
final class LocalKillCommand extends LocalNodeCommand {

  @Override
  protected void run() {
    send(ControlPort.Action.KILL);
  }
}
