package io.trefoil.cli.backup;

import static io.trefoil.cli.load.RecordOutcome.DIFFERENT;
import static io.trefoil.cli.load.RecordOutcome.DONE;
import static io.trefoil.cli.load.RecordOutcome.KEPT;
import static io.trefoil.cli.load.RecordOutcome.MISSING;

import io.trefoil.cli.backup.file.Backup;
import io.trefoil.cli.backup.file.EncodedRecord;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.Console;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OneLine;
import io.trefoil.cli.console.Progress;
import io.trefoil.cli.load.ConflictPolicy;
import io.trefoil.cli.load.LoadReport;
import io.trefoil.cli.load.RecordLine;
import io.trefoil.cli.load.RecordPipeline;
import io.trefoil.cli.load.RecordResult;
import io.trefoil.cli.load.RecordSource;
import io.trefoil.cli.load.RecordStep;
import io.trefoil.cli.load.RecordSteps;
import io.trefoil.client.Trefoil;
import io.trefoil.client.http.Throttle;
import io.trefoil.client.http.Transport;
import io.trefoil.core.model.RestoreState.Phase;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// The passes of a restore. Each one sends records through a [RecordPipeline]. Unlike a load, a
/// pass stops at the first record that fails, with a [CommandFailedException].
final class RestoreRun {

  private final Console console;
  private final Backup backup;
  private final KeySelection selection;
  private final Trefoil store;
  private final InstantSource clock;
  private final RecordSteps steps;
  private final RecordPipeline.Settings settings;

  /// @param console where the progress is shown
  /// @param clients the most simultaneous requests
  RestoreRun(
      Console console,
      Backup backup,
      KeySelection selection,
      Trefoil store,
      int clients,
      ClusterRecords.ClusterState state) {
    this.clock = state.clock();
    this.console = console;
    this.backup = backup;
    this.selection = selection;
    this.store = store;
    Transport transport = store.unwrap(Transport.class);
    var throttle = new Throttle(clients, Transport.MAX_OPERATIONS);
    this.settings =
        new RecordPipeline.Settings(
            throttle,
            transport::proposerOf,
            entry -> selection.contains(entry.key().text()),
            false,
            !selection.keys().isEmpty());
    // A closed cluster has no other writers, so a write may be done twice.
    this.steps = new RecordSteps(transport, throttle, state.phase() == Phase.CLOSED);
  }

  /// Writes the records. With [ConflictPolicy#REFUSE], all keys are compared first.
  ///
  /// @param listener takes each result, on many threads
  /// @return how many records were written (`DONE`), `KEPT` and `SKIPPED`
  LoadReport write(ConflictPolicy policy, Consumer<RecordResult> listener)
      throws IOException, InterruptedException {
    if (policy == ConflictPolicy.REFUSE) {
      var _ = compare("Comparing", _ -> true, policy, RestoreRun::stopAtConflict);
    }
    RecordStep step =
        switch (policy) {
          case OVERWRITE -> steps.overwriting(Optional.empty());
          case KEEP -> steps.creating();
          case REFUSE -> RecordSteps.followed(steps.creating(), KEPT, this::compareKept);
        };
    return read("Restoring", settings, step, listener.andThen(RestoreRun::stopAtConflict));
  }

  /// Writes the records in pages, and overwrites those that no page can carry.
  ///
  /// @return as [#write], for the records that were in no page
  LoadReport write(PageRestore pages, Consumer<RecordResult> listener)
      throws IOException, InterruptedException {
    try (Progress progress =
        Progress.ofBytes(console, "Restoring", backup.manifest().bytes()).logged()) {
      var others = pipeline(settings, steps.overwriting(Optional.empty()), progress, listener);
      pages.write(backup, selection, settings.throttle().maxRequests(), others, progress);
      return others.report();
    }
  }

  /// Reads keys from the cluster, and compares value and media type. If values are overwritten, it
  /// also compares whether they expire.
  ///
  /// @param which chooses among the selected records
  /// @param listener takes each result, on many threads
  /// @return how many records are equal (`DONE`), `DIFFERENT` and `MISSING`
  LoadReport compare(
      String task,
      Predicate<RecordLine.Entry> which,
      ConflictPolicy policy,
      Consumer<RecordResult> listener)
      throws IOException, InterruptedException {
    return read(
        task,
        settings.narrowed(which),
        policy == ConflictPolicy.OVERWRITE ? steps.comparingExactly() : steps.comparing(),
        listener);
  }

  /// Compares the selected records that never expire with a snapshot, by their checksums. That
  /// takes a quarter of the time of reading each key. It does not tell which keys differ.
  ///
  /// @param expected the checksum of the selected records of the backup
  /// @return how many records were found equal: all that the checksum covers, or none
  long compareChecksums(RecordsChecksum expected) throws IOException, InterruptedException {
    var cluster = new ClusterRecords(store);
    var found = new RecordsChecksum();
    int partitions = cluster.state().origin().partitions();
    ClusterRecords.Snapshot snapshot = cluster.takeSnapshot(selection.prefix());
    try (Progress progress = Progress.of(console, "Verifying partitions", partitions).logged()) {
      new SnapshotScan(cluster, snapshot, settings.throttle().maxRequests(), progress)
          .run(
              partitions,
              page -> {
                for (EncodedRecord record : page) {
                  found.add(record.decode());
                }
              });
    } catch (ClusterRecords.SnapshotGoneException _) {
      return 0;
    } finally {
      cluster.free(snapshot.id());
    }
    return found.matches(expected) ? found.count() : 0;
  }

  /// The selected keys of the cluster that are not in the backup.
  ///
  /// @param selected how many records of the backup are selected
  SurplusKeys surplus(long selected) {
    return new SurplusKeys(backup, selection, selected, store, clock, SurplusKeys.KEYS_PER_PASS);
  }

  /// Deletes keys, and returns how many.
  long delete(SurplusKeys keys) throws IOException, InterruptedException {
    try (Progress progress = Progress.of(console, "Deleting", -1).logged()) {
      return process(keys, settings, steps.deleting(), progress, _ -> progress.step(1)).count(DONE);
    }
  }

  private LoadReport read(
      String task, RecordPipeline.Settings pass, RecordStep step, Consumer<RecordResult> listener)
      throws IOException, InterruptedException {
    try (Progress progress = Progress.ofBytes(console, task, backup.manifest().bytes()).logged();
        RecordSource records = new BackupSource(backup, clock, progress::step)) {
      return process(records, pass, step, progress, listener);
    }
  }

  private LoadReport process(
      RecordSource records,
      RecordPipeline.Settings pass,
      RecordStep step,
      Progress progress,
      Consumer<RecordResult> listener)
      throws IOException, InterruptedException {
    RecordPipeline pipeline = pipeline(pass, step, progress, listener);
    pipeline.process(records);
    return pipeline.report();
  }

  private static RecordPipeline pipeline(
      RecordPipeline.Settings pass,
      RecordStep step,
      Progress progress,
      Consumer<RecordResult> listener) {
    Consumer<RecordResult> stopping = RestoreRun::stopAtFailure;
    return new RecordPipeline(pass, step, progress, stopping.andThen(listener));
  }

  /// Another client may have written a different value since all keys were compared.
  private List<RecordResult> compareKept(List<RecordLine.Entry> kept) throws InterruptedException {
    return steps.comparing().apply(kept).stream().map(RestoreRun::ofKept).toList();
  }

  private static RecordResult ofKept(RecordResult comparison) {
    return switch (comparison.outcome()) {
      case DONE -> comparison.with(KEPT);
      case MISSING -> comparison.with(DIFFERENT);
      default -> comparison;
    };
  }

  private static void stopAtConflict(RecordResult result) {
    if (result.outcome() == DIFFERENT) {
      throw new CommandFailedException(
          ExitCode.REFUSED,
          "key '" + OneLine.of(result.key()) + "' has a different value in the cluster");
    }
  }

  /// A missing or different value is the finding of a read that succeeded, and not a failure.
  private static void stopAtFailure(RecordResult result) {
    ExitCode exitCode = result.outcome().exitCode();
    if (exitCode != ExitCode.OK && result.outcome() != DIFFERENT && result.outcome() != MISSING) {
      throw result
          .problem()
          .map(problem -> ClusterRecords.failure(problem, result.key()))
          .orElseGet(
              () ->
                  new CommandFailedException(
                      exitCode, result.reason() + ". The restore is not complete."));
    }
  }
}
