package io.trefoil.cli.console;

import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// `trefoil completion`: prints a script that lets a shell complete commands and options.
@Command(
    name = "completion",
    header = "Print a script for completion in bash and zsh.",
    description = "With it, the Tab key completes the names of commands and options.",
    footer = {
      "  trefoil completion > ~/.local/share/bash-completion/completions/trefoil",
      "  source <(trefoil completion)     # for this shell only"
    })
public final class CompletionCommand extends Subcommand {

  @Spec private CommandSpec spec;

  @Override
  protected void run() {
    console.print(AutoComplete.bash("trefoil", spec.root().commandLine()));
  }
}
