package io.trefoil.cli.backup;

import io.trefoil.cli.backup.file.BackupFolder;
import io.trefoil.cli.backup.file.FileSummary;
import io.trefoil.cli.backup.file.Manifest;
import io.trefoil.cli.backup.file.PartitionRange;
import io.trefoil.cli.backup.file.RecordsWriter;
import io.trefoil.cli.backup.file.SavedRecord;
import io.trefoil.cli.client.Workers;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;

/// Saves one snapshot of a running cluster.
final class BackupRun {

  private final BackupFolder folder;
  private final ClusterRecords cluster;
  private final BackupFolder.Start start;
  private final int clients;
  private final Workers workers;
  private final CopyProgress progress;
  private final Map<PartitionRange, FileSummary> saved = new ConcurrentHashMap<>();

  /// @param clients the number of simultaneous requests
  BackupRun(
      BackupFolder folder,
      ClusterRecords cluster,
      BackupFolder.Start start,
      int clients,
      CopyProgress progress) {
    this.folder = folder;
    this.cluster = cluster;
    this.start = start;
    this.clients = clients;
    this.workers = new Workers(clients);
    this.progress = progress;
  }

  /// Writes the files that the folder lacks, and then the manifest.
  ///
  /// @throws ClusterRecords.SnapshotGoneException if the snapshot ends before that
  /// @throws IOException if a file cannot be read or written
  /// @throws CommandFailedException if the cluster does not answer
  Manifest run() throws IOException, InterruptedException {
    List<PartitionRange> files = PartitionRange.of(start.origin().partitions(), start.prefix());
    for (PartitionRange file : files) {
      workers.submit(() -> saved.put(file, save(file)));
    }
    workers.finish();
    ClusterRecords.ClusterState last = cluster.state();
    if (!last.origin().equals(start.origin())) {
      throw new CommandFailedException(
          ExitCode.REFUSED, "the endpoints belong to different clusters");
    }
    var manifest =
        new Manifest(
            start.origin(),
            start.prefix(),
            start.epoch(),
            last.epoch(),
            start.at(),
            Instant.now().toString(),
            files.stream().map(saved::get).toList());
    folder.finish(manifest);
    return manifest;
  }

  /// A backup has either many files of one piece each, or one file of many pieces.
  private FileSummary save(PartitionRange file) throws IOException, InterruptedException {
    Optional<FileSummary> before = folder.saved(file, start.origin());
    if (before.isPresent()) {
      progress.partitions(file.to() - file.from());
      return before.get();
    }
    try (RecordsWriter writer = RecordsWriter.create(folder.file(file), start.origin(), file)) {
      var readers = new Workers(clients);
      for (PartitionRange piece : file.pieces()) {
        readers.submit(() -> copy(piece, writer));
      }
      readers.finish();
      return writer.finish();
    }
  }

  private void copy(PartitionRange piece, RecordsWriter writer) throws IOException {
    Optional<String> position = Optional.empty();
    do {
      if (workers.haveFailed()) {
        throw new CancellationException("another file has failed");
      }
      ClusterRecords.Page page = cluster.read(start, piece, position);
      for (SavedRecord record : page.records()) {
        writer.add(record);
        progress.record(record.bytes());
      }
      position = page.next();
    } while (position.isPresent());
    progress.partitions(piece.to() - piece.from());
  }
}
