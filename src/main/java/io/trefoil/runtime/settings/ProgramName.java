package io.trefoil.runtime.settings;

import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// How the user starts this program. In a checkout `trefoil` is not on the PATH, so the launcher
/// passes the name by which it was called, such as `./trefoil`. The nodes of `trefoil local`
/// inherit it.
public final class ProgramName {
  private static final String VARIABLE = "_TREFOIL_COMMAND";

  /// A suggested command stands at the start of a line, after a quote, or after `&&` or `|`.
  private static final Pattern COMMAND = Pattern.compile("(?m)(^ *|'|&& |\\| )trefoil(?= [a-z])");

  private ProgramName() {}

  /// The same text, with the commands in it as the user must type them.
  public static String in(String text) {
    return in(text, name());
  }

  /// Like [#in], for commands that follow a `cd`.
  public static String afterCd(String text) {
    String name = name();
    return in(text, name.indexOf('/') > 0 ? "\"$OLDPWD\"/" + name : name);
  }

  private static String name() {
    return Objects.requireNonNullElse(System.getenv(VARIABLE), "trefoil");
  }

  static String in(String text, String name) {
    return COMMAND.matcher(text).replaceAll("$1" + Matcher.quoteReplacement(name));
  }
}
