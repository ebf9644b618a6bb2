package io.trefoil.cli.load;

import io.trefoil.cli.console.ExitCode;
import io.trefoil.client.RequestProblem;

/// What became of one record. Later constants are worse.
public enum RecordOutcome {
  /// Written and acknowledged, or read back and equal.
  DONE("done", ExitCode.OK),
  /// Not written, because the key has a value that must not be replaced.
  KEPT("kept", ExitCode.OK),
  /// Left out, because it has expired, is a lock, or repeats the header.
  SKIPPED("skipped", ExitCode.OK),
  /// The line is not a record.
  MALFORMED("malformed", ExitCode.REFUSED),
  /// A node refused the record, or a part of it would be lost.
  REFUSED("refused", ExitCode.REFUSED),
  /// Read back, and the key has no value.
  MISSING("missing", ExitCode.REFUSED),
  /// Read back, and the value is different.
  DIFFERENT("different", ExitCode.REFUSED),
  /// The source ends early, so this stands for all records that were not read.
  STOPPED("stopped", ExitCode.REFUSED),
  /// Not written, after all retries.
  NONE("none", ExitCode.NOT_DONE),
  /// It may or may not have been written.
  UNKNOWN("unknown", ExitCode.UNKNOWN);

  private final String word;
  private final ExitCode exitCode;

  RecordOutcome(String word, ExitCode exitCode) {
    this.word = word;
    this.exitCode = exitCode;
  }

  /// The outcome of a failed operation. An invalid request counts as refused, because repeating it
  /// cannot help.
  public static RecordOutcome of(RequestProblem problem) {
    return switch (problem.outcome()) {
      case REFUSED -> REFUSED;
      case UNKNOWN -> UNKNOWN;
      case NONE -> problem.isWorthRepeating() ? NONE : REFUSED;
    };
  }

  /// Whether the record stays unwritten, however often the load is repeated.
  boolean isLeftOut() {
    return this == SKIPPED || this == MALFORMED || this == REFUSED;
  }

  /// The name in reports.
  public String word() {
    return word;
  }

  /// The exit code if this was the worst outcome.
  public ExitCode exitCode() {
    return exitCode;
  }
}
