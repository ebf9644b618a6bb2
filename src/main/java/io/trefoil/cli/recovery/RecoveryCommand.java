package io.trefoil.cli.recovery;

import picocli.CommandLine.Command;

/// `trefoil recovery`: the parent of the commands for values that a forced recovery has left
/// behind.
@Command(
    name = "recovery",
    subcommands = {
      RecoveryListCommand.class,
      RecoveryExportCommand.class,
      RecoveryDiscardCommand.class,
      RecoveryDumpCommand.class
    },
    header = "Show the values that a forced recovery has left behind.",
    description =
        "If most of a key's nodes are away for long, the others go on alone. When the missing nodes"
            + " return, the key may have been written on both sides. Then the later value counts,"
            + " and the other one is kept here until you discard it. A node that was given up brings nothing back, but sets its store aside.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "  trefoil recovery list",
      "  trefoil recovery export KEY VERSION > value",
      "  trefoil recovery discard KEY VERSION",
      "  trefoil recovery dump DIR > values.jsonl"
    })
public final class RecoveryCommand {}
