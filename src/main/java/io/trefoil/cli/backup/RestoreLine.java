package io.trefoil.cli.backup;

import io.trefoil.cli.local.NodeCommandLine;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/// The command line of a restore, which can be written again for one backup. It keeps the user's
/// options, because without them a pasted command would go to another cluster, or write other keys.
record RestoreLine(ParseResult given) {

  /// The address of one backup makes `--cluster-id` needless, and `--yes` was not given for it.
  private static final List<String> LEFT_OUT = List.of("--cluster-id", "--yes");

  /// The line for a shell.
  ///
  /// @param isOfOtherCluster whether the backup needs `--other-cluster`
  String forBackup(String address, boolean isOfOtherCluster) {
    List<String> words = new ArrayList<>(List.of("trefoil", "restore", address));
    for (OptionSpec option : given.matchedOptionsSet()) {
      String name = option.longestName();
      if (LEFT_OUT.contains(name)) {
        continue;
      }
      if (option.typeInfo().isBoolean()) {
        words.add(option.<Boolean>getValue() ? name : name + "=false");
      } else {
        option.originalStringValues().forEach(value -> words.add(name + "=" + value));
      }
    }
    if (isOfOtherCluster) {
      words.add("--other-cluster");
    }
    return NodeCommandLine.shellText(words);
  }
}
