package io.trefoil.cli.backup.file;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Writes one backup into a new folder of a target. One file is filled while the one before is
/// stored, so two files are in memory at most. Safe for many threads.
public final class BackupWriter implements AutoCloseable {

  private final BackupTarget target;
  private final SourceCluster origin;
  private final Instant begun;
  private final BackupHistory history;
  private final String name;
  private final ExecutorService uploads = Executors.newSingleThreadExecutor();

  @GuardedBy("this")
  private final List<Future<FileSummary>> files = new ArrayList<>();

  @GuardedBy("this")
  private RecordsWriter file;

  /// The writer of the file before, which may still be being stored.
  @GuardedBy("this")
  private RecordsWriter other;

  @GuardedBy("this")
  private boolean isFinished;

  /// Begins a backup.
  ///
  /// @param begun the time of its snapshot
  /// @param history from [Backups#historyOfNext], which is called before the snapshot is taken
  /// @throws IOException if another run has taken a snapshot in the same millisecond
  public BackupWriter(
      BackupTarget target, SourceCluster origin, Instant begun, BackupHistory history)
      throws IOException {
    this.target = target;
    this.origin = origin;
    this.begun = begun;
    this.history = history.notBefore(begun);
    this.name = Backups.nameOf(begun, origin);
    this.file = new RecordsWriter(origin);
    this.other = new RecordsWriter(origin);
    if (!target.list(name).isEmpty()) {
      throw new IOException(target.address(name) + " exists already");
    }
  }

  /// Adds records. It waits if the target is slower than the records come.
  ///
  /// @throws IOException if an earlier file could not be stored
  public synchronized void add(List<EncodedRecord> records)
      throws IOException, InterruptedException {
    for (EncodedRecord record : records) {
      if (file.isFull()) {
        store();
      }
      file.add(record);
    }
  }

  @GuardedBy("this")
  private void store() throws IOException, InterruptedException {
    if (!files.isEmpty()) {
      await(files.getLast());
    }
    RecordsWriter full = file;
    file = other;
    other = full;
    String fileName = "%06d%s".formatted(files.size(), RecordsWriter.SUFFIX);
    files.add(uploads.submit(() -> full.store(target, name + "/", fileName)));
  }

  private static FileSummary await(Future<FileSummary> upload)
      throws IOException, InterruptedException {
    try {
      return upload.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException failure) {
        throw failure;
      }
      throw new IllegalStateException(e.getCause());
    }
  }

  /// Stores the last file, and then the manifest, which makes the backup complete.
  ///
  /// @param prefix with the two epochs, as in [Manifest]
  public synchronized Backup finish(String prefix, long firstEpoch, long lastEpoch)
      throws IOException, InterruptedException {
    store();
    List<FileSummary> stored = new ArrayList<>();
    for (Future<FileSummary> upload : files) {
      stored.add(await(upload));
    }
    if (!Set.copyOf(target.list(name))
        .containsAll(stored.stream().map(FileSummary::name).toList())) {
      throw new IOException(
          "files of " + target.address(name) + " were deleted while the backup was made");
    }
    var manifest =
        new Manifest(
            Frames.FORMAT,
            origin,
            prefix,
            firstEpoch,
            lastEpoch,
            begun.toString(),
            Instant.now().toString(),
            stored);
    target.put(name + "/" + BackupHistory.NAME, history.encode());
    target.put(name + "/" + Manifest.NAME, manifest.encode());
    isFinished = true;
    return new Backup(target, name + "/", manifest);
  }

  /// Tries to delete the files of a backup that is not finished.
  @Override
  public synchronized void close() {
    uploads.close();
    try {
      if (!isFinished && !files.isEmpty()) {
        new Backups(target).delete(name);
      }
    } catch (IOException _) {
      // The cause of the failure is reported already. The retention of a later run deletes the
      // rest.
    }
  }
}
