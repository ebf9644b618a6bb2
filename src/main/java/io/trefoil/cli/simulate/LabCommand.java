package io.trefoil.cli.simulate;

import picocli.CommandLine.Command;

/// `trefoil lab`: the parent of [LabTracesCommand]. It does nothing itself.
@Command(
    name = "lab",
    subcommands = LabTracesCommand.class,
    header = "Tools for developers of Trefoil.",
    description = "'lab traces' shows whether a change of the code altered what the protocols do.",
    synopsisSubcommandLabel = "COMMAND",
    footer = "  trefoil lab traces --seeds 1..20")
public final class LabCommand {}
