package io.trefoil.cli.backup;

import io.trefoil.cli.backup.file.Backup;
import io.trefoil.cli.backup.file.BackupTarget;
import io.trefoil.cli.backup.file.BackupWriter;
import io.trefoil.cli.backup.file.SavedRecord;
import io.trefoil.cli.client.Workers;
import io.trefoil.cli.console.Progress;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/// Saves one snapshot of a running cluster.
final class BackupRun {

  /// How many partitions one reader takes at a time.
  private static final int PARTITIONS = 64;

  private final ClusterRecords cluster;
  private final ClusterRecords.Snapshot snapshot;
  private final Workers readers;
  private final Progress progress;
  private final AtomicLong records = new AtomicLong();
  private final AtomicLong bytes = new AtomicLong();

  /// @param clients the number of simultaneous requests
  /// @param progress counts partitions
  BackupRun(
      ClusterRecords cluster, ClusterRecords.Snapshot snapshot, int clients, Progress progress) {
    this.cluster = cluster;
    this.snapshot = snapshot;
    this.readers = new Workers(clients);
    this.progress = progress;
    progress.note(() -> "%,d records, %,d KiB".formatted(records.get(), bytes.get() >> 10));
  }

  /// Writes the backup. If that fails, it tries to delete what it has written.
  ///
  /// @param first the state of the cluster before the snapshot
  /// @throws ClusterRecords.SnapshotGoneException if the snapshot ends too early
  /// @throws IOException if a file cannot be written
  /// @throws CommandFailedException if the cluster does not answer
  Backup run(BackupTarget target, ClusterRecords.ClusterState first)
      throws IOException, InterruptedException {
    try (var writer = new BackupWriter(target, first.origin(), snapshot.time())) {
      int partitions = first.origin().partitions();
      for (int next = 0; next < partitions; next += PARTITIONS) {
        int from = next;
        readers.submit(() -> copy(from, Math.min(partitions, from + PARTITIONS), writer));
      }
      readers.finish();
      return writer.finish(snapshot.prefix(), first.epoch(), cluster.state().epoch());
    }
  }

  private void copy(int from, int to, BackupWriter writer)
      throws IOException, InterruptedException {
    Optional<String> position = Optional.empty();
    do {
      ClusterRecords.Page page = cluster.read(snapshot, from, to, position);
      for (SavedRecord record : page.records()) {
        writer.add(record);
        records.incrementAndGet();
        bytes.addAndGet(record.bytes());
      }
      position = page.next();
    } while (position.isPresent() && !readers.haveFailed());
    progress.step(to - from);
  }
}
