package io.trefoil.cli.backup;

import io.trefoil.cli.backup.ClusterRecords.PageResult;
import io.trefoil.cli.backup.file.Backup;
import io.trefoil.cli.backup.file.SavedRecord;
import io.trefoil.cli.client.LockKeys;
import io.trefoil.cli.client.TimeLeft;
import io.trefoil.cli.client.Workers;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.Console;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.Progress;
import io.trefoil.cli.load.RecordLine;
import io.trefoil.cli.load.RecordOutcome;
import io.trefoil.cli.load.RecordPipeline;
import io.trefoil.cli.load.RecordSource;
import io.trefoil.core.model.RestoreState;
import io.trefoil.core.operation.IngestRequest;
import io.trefoil.core.ring.Partitions;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/// Writes a backup into a closed cluster page by page
/// (docs/internals/transactions.md#restoring-by-pages).
///
/// The keys of a partition must arrive in their order. So each partition belongs to one *lane*,
/// which sends one page at a time. What no page can carry goes through a [RecordPipeline].
final class PageRestore {

  private static final int PAGE_BYTES = 512 << 10;

  /// A record takes about so much more in a page than its key, media type and value.
  private static final int FRAME_BYTES = 100;

  /// More lanes would only take memory.
  private static final int MAX_LANES = 8;

  /// After so many refusals in a row, no more pages are tried. Each may have taken a timeout.
  private static final int MAX_REFUSALS = 2 * MAX_LANES;

  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  private final long id = new SecureRandom().nextLong(1L << 59);
  private final ClusterRecords cluster;
  private final ClusterRecords.ClusterState state;
  private final LongAdder stored = new LongAdder();
  private final AtomicInteger refusals = new AtomicInteger();

  private PageRestore(ClusterRecords cluster, ClusterRecords.ClusterState state) {
    this.cluster = cluster;
    this.state = state;
  }

  /// A restore by pages, if the cluster is closed, empty and at rest.
  ///
  /// If a closed cluster is not, this first waits until all its replicas are equal. An earlier
  /// restore may have left keys at a single voter, where the search for surplus keys would miss
  /// them. They would appear after the opening.
  ///
  /// @param patience how long to wait for that
  /// @throws CommandFailedException if that time ends
  static Optional<PageRestore> into(
      ClusterRecords cluster, ClusterRecords.ClusterState state, Console console, Duration patience)
      throws InterruptedException {
    if (state.phase() != RestoreState.Phase.CLOSED) {
      return Optional.empty();
    }
    long end = System.nanoTime() + patience.toNanos();
    for (boolean isFirst = true; ; isFirst = false) {
      Optional<String> inequality = cluster.inequality();
      var pages = new PageRestore(cluster, cluster.state());
      if (pages.isAlone()) {
        return Optional.of(pages);
      }
      if (inequality.isEmpty()) {
        console.message(
            "the cluster has been written to or restarted, so keys are written one by one");
        return Optional.empty();
      }
      if (System.nanoTime() - end >= 0) {
        throw new CommandFailedException(
            ExitCode.NOT_DONE,
            inequality.get()
                + ", so a node may hold keys of an earlier restore that would appear after the opening."
                + " Start or replace missing nodes, wait with 'trefoil await-stable', and run the command again. Nothing was written.");
      }
      if (isFirst) {
        console.message("waiting, because " + inequality.get());
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }

  /// Whether the cluster holds exactly the pages that it has confirmed with their checksums, so
  /// that nothing needs to be read back.
  boolean isConfirmed() {
    return isAlone() && cluster.state().epoch() == state.epoch();
  }

  /// Whether all voters take pages, and have stored nothing but those of this restore.
  private boolean isAlone() {
    return cluster.ingest(id, List.of()) == PageResult.STORED_ALONE;
  }

  /// How many records all voters have confirmed with their checksums.
  long stored() {
    return stored.sum();
  }

  /// Writes the selected records.
  ///
  /// @param clients the most simultaneous pages
  /// @param others takes the locks, the expired values, and the records of refused pages
  /// @param progress counts the bytes of the backup
  void write(
      Backup backup, KeySelection selection, int clients, RecordPipeline others, Progress progress)
      throws IOException, InterruptedException {
    var partitions = new Partitions(state.origin().partitions());
    List<Lane> lanes =
        Stream.generate(() -> new Lane(others)).limit(Math.min(clients, MAX_LANES)).toList();
    progress.note(
        () -> "%,d records".formatted(stored() + others.report().count(RecordOutcome.DONE)));
    backup.forEach(
        record -> {
          progress.step(record.bytes());
          if (selection.contains(record.key().text())) {
            lanes.get(partitions.of(record.key()) % lanes.size()).add(record);
          }
        });
    for (Lane lane : lanes) {
      lane.send();
    }
    for (Lane lane : lanes) {
      lane.worker.finish();
    }
  }

  private final class Lane {
    final Workers worker = new Workers(1);
    final RecordPipeline others;
    List<SavedRecord> page = new ArrayList<>();
    long bytes;

    Lane(RecordPipeline others) {
      this.others = others;
    }

    void add(SavedRecord record) throws IOException, InterruptedException {
      page.add(record);
      bytes += FRAME_BYTES + record.contentType().length() + record.bytes();
      if (bytes >= PAGE_BYTES || page.size() == IngestRequest.MAX_VALUES) {
        send();
      }
    }

    /// Waits for the page before, and throws its failure.
    void send() throws IOException, InterruptedException {
      if (worker.haveFailed()) {
        worker.finish();
      }
      List<SavedRecord> full = page;
      page = new ArrayList<>();
      bytes = 0;
      worker.submit(() -> store(full, others));
    }
  }

  private void store(List<SavedRecord> records, RecordPipeline others)
      throws IOException, InterruptedException {
    long soon = state.clock().millis() + TimeLeft.MIN_MILLIS;
    List<SavedRecord> plain = new ArrayList<>();
    List<SavedRecord> rest = new ArrayList<>();
    for (SavedRecord record : records) {
      long expiry = record.expiresAtMillis();
      boolean isPlain = expiry == 0 || expiry > soon && !LockKeys.isLock(record.key(), expiry);
      (isPlain ? plain : rest).add(record);
    }
    if (plain.isEmpty() || refusals.get() >= MAX_REFUSALS) {
      rest.addAll(plain);
    } else if (cluster.ingest(id, plain) == PageResult.REFUSED) {
      refusals.incrementAndGet();
      rest.addAll(plain);
    } else {
      refusals.set(0);
      stored.add(plain.size());
    }
    others.process(sourceOf(rest.iterator()));
  }

  private RecordSource sourceOf(Iterator<SavedRecord> records) {
    return new RecordSource() {
      @Override
      public Optional<RecordLine> next() {
        return records.hasNext()
            ? Optional.of(BackupSource.entry(0, records.next(), state.clock()))
            : Optional.empty();
      }

      @Override
      public void close() {
        // The records are in memory.
      }
    };
  }
}
