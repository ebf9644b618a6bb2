package io.trefoil.cli.cluster;

import picocli.CommandLine.Command;

/// `trefoil council`: the parent of the commands for the council.
@Command(
    name = "council",
    subcommands = {CouncilForceCommand.class},
    header = "Recover a council that has permanently lost its majority.",
    description = "The council decides every change of the cluster map.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {"  trefoil council force --help"})
public final class CouncilCommand {}
