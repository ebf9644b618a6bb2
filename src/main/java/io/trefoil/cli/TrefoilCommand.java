package io.trefoil.cli;

import io.trefoil.runtime.view.Release;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.ScopeType;

/// The command `trefoil`, which has all others as subcommands.
@Command(
    name = "trefoil",
    mixinStandardHelpOptions = true,
    versionProvider = TrefoilCommand.VersionText.class,
    scope = ScopeType.INHERIT,
    sortOptions = false,
    usageHelpAutoWidth = true,
    usageHelpWidth = 100,
    header = "A fault-tolerant key-value store: every key on three nodes, any node answers.",
    synopsisHeading = "%nUsage: ",
    descriptionHeading = "%n",
    parameterListHeading = "%nArguments:%n",
    optionListHeading = "%nOptions:%n",
    commandListHeading = "%nCommands:%n",
    exitCodeListHeading = "%nExit codes:%n",
    footerHeading = "%nExamples:%n",
    description =
        "Options may stand before or after the command."
            + " Options without a command belong to 'trefoil serve', which runs one node.",
    synopsisSubcommandLabel = "[COMMAND]",
    footer = {
      "  trefoil local                 # a cluster on this machine, for trying things out",
      "  trefoil put greeting hello",
      "  trefoil get greeting",
      "  trefoil help put              # the options of a command, with examples"
    })
final class TrefoilCommand {

  /// Prints the versions of the program and of Java.
  static final class VersionText implements IVersionProvider {

    @Override
    public String[] getVersion() {
      return new String[] {
        "trefoil " + Release.VERSION,
        "on Java " + Runtime.version() + ", " + System.getProperty("java.vm.name"),
      };
    }
  }
}
