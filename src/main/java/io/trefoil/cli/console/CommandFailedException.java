package io.trefoil.cli.console;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

/// Ends a command with an exit code and an explanation. It has no stack trace, because the cause is
/// not a defect of the program.
public final class CommandFailedException extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final ExitCode exitCode;
  private final transient ObjectNode json;

  /// A failure with only an explanation.
  ///
  /// @param exitCode the exit code of the process
  /// @param message what is wrong
  public CommandFailedException(ExitCode exitCode, String message) {
    this(exitCode, message, JsonNodeFactory.instance.objectNode().put("detail", message));
  }

  /// A failure with more details in JSON.
  ///
  /// @param json what `--json` prints
  public CommandFailedException(ExitCode exitCode, String message, ObjectNode json) {
    super(message, null, false, false);
    this.exitCode = exitCode;
    this.json = json;
  }

  /// The exit code of the process.
  public ExitCode exitCode() {
    return exitCode;
  }

  /// What `--json` prints.
  public ObjectNode json() {
    return json;
  }
}
