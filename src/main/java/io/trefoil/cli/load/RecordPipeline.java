package io.trefoil.cli.load;

import io.trefoil.cli.client.BulkJob;
import io.trefoil.cli.client.Failures;
import io.trefoil.cli.client.LockKeys;
import io.trefoil.cli.client.TimeLeft;
import io.trefoil.cli.console.Progress;
import io.trefoil.client.http.Throttle;
import io.trefoil.files.FileErrors;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// One pass over many records, such as writing them or verifying them.
///
/// The calling thread reads the records, and a [BulkJob] applies the [RecordStep] to groups of
/// them, as fast as the cluster allows. Reading waits while the cluster is behind, so only the
/// groups in flight and the next group are in memory, however large the source is.
///
/// Every selected record gets exactly one [RecordResult], and so does every malformed one. A failed
/// record does not stop the pass. To stop it, the listener throws an exception.
public final class RecordPipeline {

  /// The reason of a record that is skipped as a lock.
  public static final String IS_LOCK = "it is a lock, which only its holder may write";

  private final Settings settings;
  private final RecordStep step;
  private final Consumer<RecordResult> listener;
  private final LoadReport report;

  /// What all passes of one command have in common.
  ///
  /// @param throttle sets the size and the number of the groups. The step reports to the same one
  /// @param proposers names the proposer of a key. The records of a group have the same one
  /// @param selected selects records, on the calling thread
  /// @param isLossy whether to accept a record with fields that this store has no place for
  /// @param takesLocks whether a record that looks like a held lock is sent like any other
  public record Settings(
      Throttle throttle,
      UnaryOperator<String> proposers,
      Predicate<RecordLine.Entry> selected,
      boolean isLossy,
      boolean takesLocks) {

    /// Settings that skip locks.
    public Settings(
        Throttle throttle,
        UnaryOperator<String> proposers,
        Predicate<RecordLine.Entry> selected,
        boolean isLossy) {
      this(throttle, proposers, selected, isLossy, false);
    }

    /// The same settings for only those selected records that also pass this test.
    public Settings narrowed(Predicate<RecordLine.Entry> test) {
      return new Settings(throttle, proposers, selected.and(test), isLossy, takesLocks);
    }
  }

  /// Begins a pass. The time in its report is measured from now on.
  ///
  /// @param step what is done with each group
  /// @param progress shows overload, failures, and the number of records and their rate. The source
  ///   moves the bar
  /// @param listener takes each result after it is counted, on many threads
  public RecordPipeline(
      Settings settings, RecordStep step, Progress progress, Consumer<RecordResult> listener) {
    this(settings, step, progress, listener, new LoadReport());
  }

  /// The same with a report that the listener knows.
  RecordPipeline(
      Settings settings,
      RecordStep step,
      Progress progress,
      Consumer<RecordResult> listener,
      LoadReport report) {
    this.report = report;
    this.settings = settings;
    this.step = step;
    this.listener = listener;
    progress.note(() -> Failures.note(settings.throttle(), report.failures()) + report.progress());
  }

  /// Processes all records of a source, and returns when each has its result. A pass may process
  /// several sources, one after the other.
  ///
  /// If the source breaks off, the records before that point are still processed, and the error is
  /// reported as one result, [RecordOutcome#STOPPED]. If the step or the listener throws an
  /// exception, no more groups are started, and the exception is thrown here when the running
  /// groups have ended.
  ///
  /// @throws IOException if not even the first record can be read
  public void process(RecordSource source) throws IOException, InterruptedException {
    process(source, () -> false);
  }

  /// The same, but it reads no further once `isStopped` is true.
  void process(RecordSource source, BooleanSupplier isStopped)
      throws IOException, InterruptedException {
    BulkJob<RecordLine.Entry> groups = new BulkJob<>(settings.throttle(), this::send);
    try {
      submitAll(source, groups, isStopped);
    } finally {
      groups.finish();
    }
  }

  /// The counts of all results so far.
  public LoadReport report() {
    return report;
  }

  private void submitAll(
      RecordSource source, BulkJob<RecordLine.Entry> groups, BooleanSupplier isStopped)
      throws IOException, InterruptedException {
    for (Optional<RecordLine> line = source.next();
        line.isPresent() && !groups.hasFailed() && !isStopped.getAsBoolean();
        line = next(source, line.get().number())) {
      switch (line.get()) {
        case RecordLine.Malformed malformed -> deliver(RecordResult.of(malformed));
        case RecordLine.Skipped skipped ->
            deliver(RecordResult.unsent(skipped, RecordOutcome.SKIPPED, skipped.reason()));
        case RecordLine.Entry entry when !settings.selected().test(entry) -> {}
        case RecordLine.Entry entry ->
            groups.add(entry, settings.proposers().apply(entry.key().text()), entry.value().length);
      }
    }
  }

  private Optional<RecordLine> next(RecordSource source, long last) {
    try {
      return source.next();
    } catch (IOException e) {
      var end = new RecordLine.Malformed(last, FileErrors.message(e));
      deliver(RecordResult.of(end).with(RecordOutcome.STOPPED));
      return Optional.empty();
    }
  }

  /// Records are screened only now, because they may expire while their group waits for a worker.
  private void send(List<RecordLine.Entry> group) throws InterruptedException {
    List<RecordLine.Entry> passed = new ArrayList<>();
    for (RecordLine.Entry entry : group) {
      screen(entry).ifPresentOrElse(this::deliver, () -> passed.add(entry));
    }
    if (!passed.isEmpty()) {
      step.apply(passed).forEach(this::deliver);
    }
  }

  /// The result of a record that must not be sent; empty for all other records.
  private Optional<RecordResult> screen(RecordLine.Entry entry) {
    if (!settings.isLossy() && !entry.lost().isEmpty()) {
      String reason =
          "its '%s' cannot be carried over; --lossy loads the record without"
              .formatted(String.join("' and '", entry.lost()));
      return Optional.of(RecordResult.unsent(entry, RecordOutcome.REFUSED, reason));
    }
    // A node accepts no shorter time to live, so such a value would outlive its expiry.
    if (entry.isExpiredAt(Instant.now().plusMillis(TimeLeft.MIN_MILLIS))) {
      return Optional.of(RecordResult.unsent(entry, RecordOutcome.SKIPPED, "it has expired"));
    }
    // The holder may have released the lock since it was saved. Nobody would release a copy of it.
    if (!settings.takesLocks()
        && LockKeys.isLock(entry.key(), entry.expires().map(Instant::toEpochMilli).orElse(0L))) {
      return Optional.of(RecordResult.unsent(entry, RecordOutcome.SKIPPED, IS_LOCK));
    }
    return Optional.empty();
  }

  private void deliver(RecordResult result) {
    report.add(result);
    listener.accept(result);
  }
}
