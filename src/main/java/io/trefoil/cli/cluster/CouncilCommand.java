package io.trefoil.cli.cluster;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// `trefoil council`: the parent of the commands for the council.
@Command(
    name = "council",
    subcommands = {CouncilForceCommand.class},
    header = "Recover a council that has permanently lost its majority.",
    description = "The council decides every change of the cluster map.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {"  trefoil council force --help"})
public final class CouncilCommand implements Runnable {

  @Spec private CommandSpec spec;

  @Override
  public void run() {
    throw new CommandLine.ParameterException(spec.commandLine(), "Missing command: force");
  }
}
