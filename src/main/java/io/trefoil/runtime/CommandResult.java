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

  /// The kind, as the timeline names it.
  String outcome() {
    return switch (kind) {
      case DONE -> "done";
      case REFUSED -> "refused";
      case UNANSWERED -> "unknown";
    };
  }

  /// The end of a sentence that begins with the command.
  String wording() {
    return switch (kind) {
      case DONE -> " was accepted.";
      case REFUSED -> " was refused: " + reason + ".";
      case UNANSWERED -> " has an unknown outcome: " + reason + ".";
    };
  }
}
