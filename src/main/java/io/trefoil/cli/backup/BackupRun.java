package io.trefoil.cli.backup;

import io.trefoil.cli.backup.file.BackupFolder;
import io.trefoil.cli.backup.file.FileSummary;
import io.trefoil.cli.backup.file.Manifest;
import io.trefoil.cli.backup.file.PartitionRange;
import io.trefoil.cli.backup.file.RecordsWriter;
import io.trefoil.cli.backup.file.SavedRecord;
import io.trefoil.cli.backup.file.SourceCluster;
import io.trefoil.cli.client.Workers;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.core.model.Key;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Makes a backup of a running cluster. It lists the keys ([BackupKeys]), and reads each of them.
///
/// Each record is the result of a linearizable read during the backup. Different keys are read at
/// different times, so the backup is not a snapshot. A key that has a value the whole time is
/// always included. A key that never has one is not.
final class BackupRun {

  /// How many files are written at once.
  private static final int FILES = 8;

  /// How many keys are read by one request. Their values are in memory together.
  private static final int KEYS_PER_READ = 16;

  private final BackupFolder folder;
  private final ClusterRecords cluster;
  private final String prefix;
  private final int readsPerFile;
  private final Workers workers;
  private final CopyProgress progress;
  private final Map<PartitionRange, FileSummary> saved = new ConcurrentHashMap<>();

  /// A backup that is not started yet.
  ///
  /// @param prefix only keys that begin with this text are saved
  /// @param clients the number of simultaneous reads
  public BackupRun(
      BackupFolder folder,
      ClusterRecords cluster,
      String prefix,
      int clients,
      CopyProgress progress) {
    this.folder = folder;
    this.cluster = cluster;
    this.prefix = prefix;
    int files = prefix.isEmpty() ? Math.min(FILES, clients) : 1;
    this.workers = new Workers(files);
    this.readsPerFile = clients / files;
    this.progress = progress;
  }

  /// Makes the backup.
  ///
  /// @param resumes whether to keep what an interrupted run has saved
  /// @throws IOException if a file cannot be read or written
  /// @throws CommandFailedException if the cluster does not answer
  public Manifest run(boolean resumes) throws IOException, InterruptedException {
    ClusterRecords.ClusterState first = cluster.state();
    BackupFolder.Start start =
        folder.begin(
            new BackupFolder.Start(first.origin(), prefix, first.epoch(), Instant.now().toString()),
            resumes);
    List<PartitionRange> partitionRanges = PartitionRange.of(first.origin().partitions(), prefix);
    saveAll(first.origin(), partitionRanges);
    ClusterRecords.ClusterState last = cluster.state();
    if (!last.origin().equals(first.origin())) {
      throw new CommandFailedException(
          ExitCode.REFUSED, "the endpoints belong to different clusters");
    }
    Manifest manifest =
        new Manifest(
            first.origin(),
            prefix,
            start.epoch(),
            last.epoch(),
            start.at(),
            Instant.now().toString(),
            partitionRanges.stream().map(saved::get).toList());
    folder.finish(manifest);
    return manifest;
  }

  private void saveAll(SourceCluster origin, List<PartitionRange> partitionRanges)
      throws IOException, InterruptedException {
    BackupKeys keys = BackupKeys.in(cluster, origin.partitions(), prefix);
    try (ExecutorService readers = Executors.newVirtualThreadPerTaskExecutor()) {
      try {
        for (PartitionRange partitionRange : partitionRanges) {
          workers.submit(() -> saveUnlessDone(origin, partitionRange, keys, readers));
        }
      } finally {
        workers.finish();
      }
    }
  }

  private void saveUnlessDone(
      SourceCluster origin, PartitionRange partitionRange, BackupKeys keys, ExecutorService readers)
      throws IOException, InterruptedException {
    Optional<FileSummary> before = folder.saved(partitionRange, origin);
    if (before.isPresent()) {
      saved.put(partitionRange, before.get());
      progress.partitions(partitionRange.to() - partitionRange.from());
    } else {
      save(origin, partitionRange, keys.of(partitionRange), readers);
    }
  }

  private void save(
      SourceCluster origin,
      PartitionRange partitionRange,
      List<BackupKeys.KeyPages> listings,
      ExecutorService readers)
      throws IOException, InterruptedException {
    try (RecordsWriter writer =
        RecordsWriter.create(folder.file(partitionRange), origin, partitionRange)) {
      for (BackupKeys.KeyPages listing : listings) {
        Optional<Key> after = Optional.empty();
        do {
          if (workers.haveFailed()) {
            return;
          }
          ClusterRecords.Keys page = listing.after(after);
          read(page.keys(), writer, readers);
          after = page.next();
        } while (after.isPresent());
        progress.partitions((partitionRange.to() - partitionRange.from()) / listings.size());
      }
      saved.put(partitionRange, writer.finish());
    }
  }

  /// Reads keys, several requests at the same time, and writes them in order.
  private void read(List<Key> keys, RecordsWriter writer, ExecutorService readers)
      throws IOException, InterruptedException {
    var window = new ArrayDeque<Future<List<Optional<SavedRecord>>>>();
    for (int i = 0; i < keys.size(); i += KEYS_PER_READ) {
      List<Key> group = keys.subList(i, Math.min(i + KEYS_PER_READ, keys.size()));
      if (window.size() == readsPerFile) {
        write(window.remove(), writer);
      }
      window.add(readers.submit(() -> cluster.read(group)));
    }
    while (!window.isEmpty()) {
      write(window.remove(), writer);
    }
  }

  private void write(Future<List<Optional<SavedRecord>>> read, RecordsWriter writer)
      throws IOException, InterruptedException {
    for (Optional<SavedRecord> record : join(read)) {
      if (record.isPresent()) {
        writer.add(record.get());
        progress.record(record.get().bytes());
      }
    }
  }

  private static <T> T join(Future<T> future) throws InterruptedException {
    try {
      return future.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException known
          ? known
          : new IllegalStateException(e.getCause());
    }
  }
}
