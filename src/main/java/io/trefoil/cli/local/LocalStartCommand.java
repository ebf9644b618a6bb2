package io.trefoil.cli.local;

import picocli.CommandLine.Command;

/// `trefoil local start`: brings a node of a local cluster back.
@Command(
    name = "start",
    header = "Start a node of the running local cluster again.",
    description =
        "It gets the same ports, settings and folder. The command waits until it is ready. While"
            + " other nodes are down, it waits only until the node has started.",
    footer = {"  trefoil local start node-1", "  trefoil local start node-4 --data /tmp/five"})
final class LocalStartCommand extends LocalNodeCommand {

  @Override
  protected void run() {
    send(ControlPort.Action.START);
  }
}
