package io.trefoil.runtime;

/// How an operator's command ended.
///
/// @param kind whether it was carried out
/// @param reason why it was not carried out, without a full stop; empty if it was
public record CommandResult(Kind kind, String reason) {

  /// The command was carried out.
  public static final CommandResult DONE = new CommandResult(Kind.DONE, "");

  /// No answer came in time: the command may still be carried out.
  static final CommandResult UNANSWERED =
      new CommandResult(
          Kind.UNANSWERED, "the steward did not answer in time, so the change may still happen");

  /// Nobody waited for the answer.
  static final CommandResult BROKEN_OFF =
      new CommandResult(Kind.UNANSWERED, "the request ended before the answer came");

  /// The ways in which a command can end.
  public enum Kind {
    /// The command was carried out.
    DONE,
    /// The command will not be carried out.
    REFUSED,
    /// No answer came in time: the command may still be carried out.
    UNANSWERED
  }

  /// A command that will not be carried out.
  ///
  /// @param reason why, without a full stop
  static CommandResult refused(String reason) {
    return new CommandResult(Kind.REFUSED, reason);
  }
}
