package io.trefoil.cli.load;

import io.trefoil.cli.console.OneLine;
import io.trefoil.client.RequestProblem;
import java.util.Optional;

/// What became of one record.
///
/// @param line the record, as its source returned it
/// @param reason what was wrong; empty text if nothing was
/// @param problem why the operation failed; empty if it was done or never sent
/// @param repetitions how often the operation was sent again
/// @param micros how long the request for its group took, including repetitions and pauses
public record RecordResult(
    RecordLine line,
    RecordOutcome outcome,
    String reason,
    Optional<RequestProblem> problem,
    int repetitions,
    long micros) {

  /// The result of a line that is not a record.
  static RecordResult of(RecordLine.Malformed line) {
    return unsent(line, RecordOutcome.MALFORMED, line.reason());
  }

  /// The result of a record that was not sent to a node.
  static RecordResult unsent(RecordLine line, RecordOutcome outcome, String reason) {
    return new RecordResult(line, outcome, reason, Optional.empty(), 0, 0);
  }

  /// The record's key; empty text if the record is malformed.
  public String key() {
    return line instanceof RecordLine.Entry entry ? entry.key().text() : "";
  }

  /// The same result with another outcome.
  public RecordResult with(RecordOutcome other) {
    return new RecordResult(line, other, reason, problem, repetitions, micros);
  }

  /// The text for the list of examples.
  String example() {
    String key = key().isEmpty() ? "" : " (" + OneLine.of(key()) + ")";
    if (outcome == RecordOutcome.STOPPED) {
      return "nothing after line %d was read: %s".formatted(line.number(), reason);
    }
    return "line " + line.number() + key + ": " + reason;
  }
}
