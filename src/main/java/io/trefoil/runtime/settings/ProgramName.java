package io.trefoil.runtime.settings;

import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// How the user starts this program. In a checkout `trefoil` is not on the PATH, so the launcher
/// passes the name by which it was called, such as `./trefoil`. The nodes of `trefoil local`
/// inherit it.
public final class ProgramName {
  private static final String VARIABLE = "_TREFOIL_COMMAND";

  /// A suggested command stands at the start of a line, after a quote, or after `&&` or `|`.
  private static final Pattern COMMAND =
      Pattern.compile("(?m)(^ *|'|&& |\\| )trefoil(?= [a-z]| --help)");

  /// A quoted command, or one part of it between `&&`. The group is what follows the program. A
  /// dump reads a folder, and takes no arguments that name a cluster.
  private static final Pattern QUOTED_COMMAND =
      Pattern.compile("(?<='|&& )(?:[^ ']*/)?trefoil(?! recovery dump)( [a-z][^']*?)(?='| &&)");

  private ProgramName() {}

  /// The same text, with the commands in it as the user must type them.
  public static String in(String text) {
    return in(text, name());
  }

  /// Like [#in], but only for quoted commands, and appends arguments to each. The text may come
  /// from a node, which was started by another name.
  public static String withArguments(String text, List<String> arguments) {
    String more =
        arguments.stream()
            .map(word -> " " + word.replaceAll("[^\\w/.,:=-]", "\\\\$0"))
            .collect(Collectors.joining());
    return QUOTED_COMMAND
        .matcher(text)
        .replaceAll(command -> Matcher.quoteReplacement(name() + command.group(1) + more));
  }

  /// Like [#in], for commands that follow a `cd`.
  public static String afterCd(String text) {
    String name = name();
    return in(text, name.indexOf('/') > 0 ? "\"$OLDPWD\"/" + name.replaceFirst("^\\./", "") : name);
  }

  private static String name() {
    return Objects.requireNonNullElse(System.getenv(VARIABLE), "trefoil");
  }

  static String in(String text, String name) {
    return COMMAND.matcher(text).replaceAll("$1" + Matcher.quoteReplacement(name));
  }
}
