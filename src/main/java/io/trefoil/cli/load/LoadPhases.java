package io.trefoil.cli.load;

import io.trefoil.cli.console.Console;
import io.trefoil.cli.console.Progress;
import io.trefoil.core.model.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// The two phases of `trefoil load`: writing all records of a file, and verifying them. Each shows
/// a progress bar.
///
/// @param console where the progress bar is shown
/// @param file the records
/// @param format what the file looks like
/// @param isText whether the file comes from a spreadsheet or from Windows
/// @param isLossy whether records may lose what this store has no place for
/// @param clients how many requests are sent at the same time
/// @param groupSize how many records a request has at most
/// @param selected selects records by their keys
record LoadPhases(
    Console console,
    Path file,
    FileFormat format,
    boolean isText,
    boolean isLossy,
    int clients,
    int groupSize,
    Predicate<Key> selected) {

  /// Writes the records.
  ///
  /// @param acknowledged the file for the acknowledged keys; it stays as it is if the records
  ///   cannot be read
  /// @throws IOException if a file cannot be read or written
  LoadReport write(RecordStep step, Optional<Path> acknowledged)
      throws IOException, InterruptedException {
    return process("Writing", new LoadReport("written"), step, acknowledged);
  }

  /// Reads the records back.
  ///
  /// @throws IOException if the file cannot be read
  LoadReport verify(RecordStep step) throws IOException, InterruptedException {
    return process("Verifying", new LoadReport("equal"), step, Optional.empty());
  }

  private LoadReport process(
      String task, LoadReport report, RecordStep step, Optional<Path> acknowledged)
      throws IOException, InterruptedException {
    try (Progress progress = Progress.ofBytes(console, task, Files.size(file));
        RecordSource records = RecordFile.open(file, format, isText, progress::step);
        KeyLog log = KeyLog.create(acknowledged)) {
      Consumer<RecordResult> done =
          result -> {
            logIfDone(log, result);
            report.add(result);
            progress.note(report::progress);
          };
      new RecordPipeline(clients, groupSize, new Screening(step, isLossy, report), selected, done)
          .processAll(records);
      report.carriageReturns(records.carriageReturns());
    }
    report.finish();
    return report;
  }

  private static void logIfDone(KeyLog log, RecordResult result) {
    if (result.outcome() == RecordOutcome.DONE) {
      log.add(result.key());
    }
  }
}
