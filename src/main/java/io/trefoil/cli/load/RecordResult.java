package io.trefoil.cli.load;

import io.trefoil.cli.console.OneLine;

/// The result of one line of the file.
///
/// @param line its number in the file
/// @param key the key; empty text if it has none
/// @param outcome its outcome
/// @param reason what was wrong; empty text if nothing was
/// @param repetitions how often the request was repeated
/// @param micros how long it took, including repetitions and pauses
public record RecordResult(
    long line, String key, RecordOutcome outcome, String reason, int repetitions, long micros) {

  /// The text for the list of examples.
  String example() {
    return "line " + line + (key.isEmpty() ? "" : " (" + OneLine.of(key) + ")") + ": " + reason;
  }
}
