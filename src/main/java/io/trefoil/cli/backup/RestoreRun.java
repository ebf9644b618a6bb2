package io.trefoil.cli.backup;

import static io.trefoil.cli.load.RecordOutcome.DIFFERENT;
import static io.trefoil.cli.load.RecordOutcome.DONE;
import static io.trefoil.cli.load.RecordOutcome.KEPT;
import static io.trefoil.cli.load.RecordOutcome.MISSING;

import io.trefoil.cli.backup.file.Backup;
import io.trefoil.cli.backup.file.FileSummary;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.Console;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OneLine;
import io.trefoil.cli.console.Progress;
import io.trefoil.cli.load.LoadReport;
import io.trefoil.cli.load.RecordLine;
import io.trefoil.cli.load.RecordPipeline;
import io.trefoil.cli.load.RecordResult;
import io.trefoil.cli.load.RecordSource;
import io.trefoil.cli.load.RecordStep;
import io.trefoil.cli.load.RecordSteps;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// The passes of a restore. Each one sends the files of a backup through a [RecordPipeline].
///
/// Unlike a load, a restore stops at the first record that fails, with a [CommandFailedException].
/// So a file that [RestoreState] notes as done has no gaps, and the next run can skip it.
///
/// @param console where the progress bars are shown
record RestoreRun(
    Console console, Backup backup, RecordPipeline.Settings settings, RecordSteps steps) {

  /// Checks, without writing, that no key has a different value in the cluster.
  ///
  /// @throws CommandFailedException if a key has one, or cannot be read; the message names the key
  void requireNoConflict() throws IOException, InterruptedException {
    RecordStep step =
        entries ->
            steps.comparing().apply(entries).stream()
                .map(result -> result.outcome() == MISSING ? result.with(DONE) : result)
                .toList();
    var _ = read("Comparing", step, RestoreRun::stopAtConflictOrFailure);
  }

  /// Writes the files that are not restored yet, and counts their records in the state.
  ///
  /// @throws CommandFailedException if a record cannot be written; records written before it stay
  /// @throws IOException if a file cannot be read, or the state cannot be saved
  void restore(ConflictPolicy policy, RestoreState state) throws IOException, InterruptedException {
    RecordStep step = writing(policy, state.isContinued());
    try (Progress progress = progress("Restoring")) {
      var pipeline =
          new RecordPipeline(settings, step, progress, RestoreRun::stopAtConflictOrFailure);
      LoadReport report = pipeline.report();
      for (FileSummary file : backup.manifest().files()) {
        if (state.isDone(file)) {
          progress.step(file.bytes());
          continue;
        }
        long written = report.count(DONE);
        long kept = report.count(KEPT);
        process(file, pipeline, progress);
        state.done(file, report.count(DONE) - written, report.count(KEPT) - kept);
      }
    }
    state.finish();
  }

  /// Reads every key of the backup from the cluster, and compares value and media type.
  ///
  /// @return how many records are equal (`DONE`), `DIFFERENT` and `MISSING`
  /// @throws CommandFailedException if a key cannot be read
  LoadReport verify() throws IOException, InterruptedException {
    return read("Verifying", steps.comparing(), RestoreRun::stopAtFailure);
  }

  private LoadReport read(String task, RecordStep step, Consumer<RecordResult> listener)
      throws IOException, InterruptedException {
    try (Progress progress = progress(task)) {
      RecordPipeline pipeline = new RecordPipeline(settings, step, progress, listener);
      for (FileSummary file : backup.manifest().files()) {
        process(file, pipeline, progress);
      }
      return pipeline.report();
    }
  }

  private Progress progress(String task) {
    return Progress.ofBytes(console, task, backup.manifest().bytes());
  }

  private void process(FileSummary file, RecordPipeline pipeline, Progress progress)
      throws IOException, InterruptedException {
    try (RecordSource records = new BackupSource(backup.open(file), progress::step)) {
      pipeline.process(records);
    }
  }

  private RecordStep writing(ConflictPolicy policy, boolean isContinued) {
    return switch (policy) {
      case OVERWRITE -> steps.overwriting(Optional.empty());
      case KEEP -> isContinued ? creatingThenComparing(policy, true) : steps.creating();
      case REFUSE -> creatingThenComparing(policy, isContinued);
    };
  }

  /// Creates the records, and then reads the keys that already had a value. There are two reasons.
  /// With `refuse`, another client may have written a different value since [#requireNoConflict].
  /// And in a continued restore, an equal value counts as written, because the interrupted run may
  /// have written it.
  private RecordStep creatingThenComparing(ConflictPolicy policy, boolean isContinued) {
    return entries -> {
      List<RecordResult> results = new ArrayList<>(steps.creating().apply(entries));
      List<RecordLine.Entry> kept =
          IntStream.range(0, entries.size())
              .filter(i -> results.get(i).outcome() == KEPT)
              .mapToObj(entries::get)
              .toList();
      Iterator<RecordResult> comparisons = steps.comparing().apply(kept).iterator();
      results.replaceAll(
          result ->
              result.outcome() == KEPT ? ofKept(comparisons.next(), policy, isContinued) : result);
      return results;
    };
  }

  private static RecordResult ofKept(
      RecordResult comparison, ConflictPolicy policy, boolean isContinued) {
    return switch (comparison.outcome()) {
      case DONE -> comparison.with(isContinued ? DONE : KEPT);
      case DIFFERENT, MISSING ->
          comparison.with(policy == ConflictPolicy.REFUSE ? DIFFERENT : KEPT);
      default -> comparison;
    };
  }

  private static void stopAtConflictOrFailure(RecordResult result) {
    if (result.outcome() == DIFFERENT) {
      throw new CommandFailedException(
          ExitCode.REFUSED,
          "key '" + OneLine.of(result.key()) + "' has a different value in the cluster");
    }
    stopAtFailure(result);
  }

  /// A missing or different value is the finding of a read that succeeded, and not a failure.
  private static void stopAtFailure(RecordResult result) {
    ExitCode exitCode = result.outcome().exitCode();
    if (exitCode != ExitCode.OK && result.outcome() != DIFFERENT && result.outcome() != MISSING) {
      throw result
          .problem()
          .map(problem -> ClusterRecords.failure(problem, result.key()))
          .orElseGet(() -> new CommandFailedException(exitCode, result.reason()));
    }
  }
}
