package io.trefoil.cli.backup;

import io.trefoil.cli.backup.file.EncodedRecord;
import io.trefoil.cli.client.Workers;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.Progress;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/// Reads all records of one snapshot of a running cluster, once.
final class SnapshotScan {

  /// How many partitions one reader takes at a time. With few, a backup is nearly in the order of
  /// the nodes' tables, and a restore leaves little to compact.
  private static final int PARTITIONS = 16;

  private final ClusterRecords cluster;
  private final ClusterRecords.Snapshot snapshot;
  private final Workers readers;
  private final Progress progress;
  private final AtomicLong records = new AtomicLong();
  private final AtomicLong bytes = new AtomicLong();

  /// Takes the pages in no particular order, on many threads.
  @FunctionalInterface
  interface Sink {
    void add(List<EncodedRecord> page) throws IOException, InterruptedException;
  }

  /// @param clients the number of simultaneous requests
  /// @param progress counts partitions
  SnapshotScan(
      ClusterRecords cluster, ClusterRecords.Snapshot snapshot, int clients, Progress progress) {
    this.cluster = cluster;
    this.snapshot = snapshot;
    this.readers = new Workers(clients);
    this.progress = progress;
    progress.note(() -> "%,d records, %,d KiB".formatted(records.get(), bytes.get() >> 10));
  }

  /// Returns when the sink has all records.
  ///
  /// @param partitions how many the cluster has
  /// @throws ClusterRecords.SnapshotGoneException if the snapshot ends too early
  /// @throws IOException from the sink
  /// @throws CommandFailedException if the cluster does not answer
  void run(int partitions, Sink sink) throws IOException, InterruptedException {
    for (int next = 0; next < partitions; next += PARTITIONS) {
      int from = next;
      readers.submit(() -> read(from, Math.min(partitions, from + PARTITIONS), sink));
    }
    readers.finish();
  }

  private void read(int from, int to, Sink sink) throws IOException, InterruptedException {
    Optional<String> position = Optional.empty();
    do {
      ClusterRecords.Page page = cluster.read(snapshot, from, to, position);
      sink.add(page.records());
      records.addAndGet(page.records().size());
      bytes.addAndGet(page.records().stream().mapToLong(EncodedRecord::bytes).sum());
      position = page.next();
    } while (position.isPresent() && !readers.haveFailed());
    progress.step(to - from);
  }
}
