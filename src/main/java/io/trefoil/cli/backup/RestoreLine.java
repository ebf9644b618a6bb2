package io.trefoil.cli.backup;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/// The command line of a restore, which can be written again for one backup. It keeps the user's
/// options, because without them a pasted command would go to another cluster, or write other keys.
record RestoreLine(ParseResult given) {

  /// The line for a shell.
  ///
  /// @param isOfOtherCluster whether the backup needs `--other-cluster`
  String forBackup(String address, boolean isOfOtherCluster) {
    List<String> words = new ArrayList<>(List.of("trefoil", "restore", address));
    for (OptionSpec option : given.matchedOptionsSet()) {
      String name = option.longestName();
      if (option.typeInfo().isBoolean()) {
        words.add(option.<Boolean>getValue() ? name : name + "=false");
      } else if (!name.equals("--cluster-id")) {
        option.originalStringValues().forEach(value -> words.add(name + "=" + value));
      }
    }
    if (isOfOtherCluster) {
      words.add("--other-cluster");
    }
    return words.stream().map(RestoreLine::quoted).collect(Collectors.joining(" "));
  }

  private static String quoted(String word) {
    return word.matches("[\\w/.,:=-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
