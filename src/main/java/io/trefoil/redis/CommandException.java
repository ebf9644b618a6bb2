package io.trefoil.redis;

import java.util.Locale;

/// Ends a command with an error reply. A command throws it before it changes anything.
public final class CommandException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /// An error whose text begins with its code, such as `ERR`.
  public CommandException(String text) {
    super(text, null, false, false);
  }

  /// An unknown option, or options that exclude each other.
  public static CommandException syntax() {
    return new CommandException("ERR syntax error");
  }

  /// Too few or too many arguments.
  public static CommandException arity(String command) {
    return new CommandException(
        "ERR wrong number of arguments for '" + command.toLowerCase(Locale.ROOT) + "' command");
  }

  /// The error for the client.
  public Reply reply() {
    return new Reply.Failure(getMessage());
  }

  /// The refusal of a list of arguments beyond its limit.
  ///
  /// @param what the arguments, such as `keys`
  public static CommandException tooMany(String command, int most, String what) {
    return new CommandException("ERR %s takes at most %d %s.".formatted(command, most, what));
  }
}
