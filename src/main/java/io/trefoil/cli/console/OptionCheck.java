package io.trefoil.cli.console;

import java.util.Map;

/// Checks the values of options.
public final class OptionCheck {

  private static final String KEYS = "trefoil.peer.keys";

  private OptionCheck() {}

  /// Refuses a number that is too small.
  ///
  /// @param option its name, such as `--clients`
  /// @throws CommandFailedException if `value` is below `least`
  public static void atLeast(String option, long value, long least) {
    check(option, value, value >= least, "at least " + least);
  }

  /// Refuses a number that is too small or too large.
  ///
  /// @param option its name, such as `--ttl`
  /// @throws CommandFailedException if `value` is not from `least` to `most`
  public static void between(String option, long value, long least, long most) {
    check(option, value, value >= least && value <= most, least + " to " + most);
  }

  /// Refuses an empty prefix, which is often a variable of the shell that was not set.
  ///
  /// @param advice how to ask for all keys
  /// @throws CommandFailedException if it is empty
  public static void prefix(String prefix, String advice) {
    if (prefix.isEmpty()) {
      throw new CommandFailedException(ExitCode.USAGE, "the prefix is empty; " + advice);
    }
  }

  /// Refuses a setting that other users must not see.
  ///
  /// @param settings what the options `-D` say, by name
  /// @throws CommandFailedException if one of them is secret
  public static void noSecret(Map<String, String> settings) {
    if (settings.containsKey(KEYS)) {
      throw new CommandFailedException(
          ExitCode.USAGE,
          KEYS
              + " is secret, but other users can read arguments; name a file in"
              + " trefoil.peer.keys-file, or set the environment variable TREFOIL_PEER_KEYS");
    }
  }

  private static void check(String option, long value, boolean isValid, String valid) {
    if (!isValid) {
      throw new CommandFailedException(
          ExitCode.USAGE, option + " is " + value + "; it must be " + valid);
    }
  }
}
