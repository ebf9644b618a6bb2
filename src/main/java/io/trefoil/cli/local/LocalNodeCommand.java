package io.trefoil.cli.local;

import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.ResultCommand;
import java.nio.file.Path;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// An action for one node of a running local cluster.
abstract class LocalNodeCommand extends ResultCommand {

  @Spec private CommandSpec command;

  @Parameters(paramLabel = "NAME", description = "The node, such as node-1.")
  private String name;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "The folder of the cluster. Needed only if several clusters run.")
  private Path data;

  /// Requests an action for the node, and prints the result.
  ///
  /// @throws CommandFailedException if it is not carried out
  void send(ControlPort.Action action) {
    // An ignored --data would send the action to another cluster.
    if (!command.parent().commandLine().getParseResult().matchedOptions().isEmpty()) {
      throw new CommandFailedException(
          ExitCode.USAGE, "options must stand after '" + command.name() + "'");
    }
    ClusterFile cluster =
        (data == null ? ClusterFile.ofDefault() : ClusterFile.read(data))
            .orElseThrow(this::noCluster);
    String message = ControlPort.send(cluster, action, name);
    printResult(document().put("name", name).put("detail", message), message);
    if (data == null) {
      console.message(
          "in the local cluster at " + cluster.endpoints() + "; --data names another one");
    }
  }

  private CommandFailedException noCluster() {
    return new CommandFailedException(
        ExitCode.NOT_DONE,
        "found no running cluster of yours"
            + (data == null ? "" : " in " + data)
            + "; start 'trefoil local' and wait until it is ready, or name its folder with --data");
  }
}
