package io.trefoil.cli.backup;

import io.trefoil.cli.backup.file.Backup;
import io.trefoil.cli.backup.file.FileSummary;
import io.trefoil.cli.backup.file.RecordsReader;
import io.trefoil.cli.backup.file.SavedRecord;
import io.trefoil.cli.client.LockKeys;
import io.trefoil.cli.client.TimeLeft;
import io.trefoil.cli.client.Workers;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OneLine;
import io.trefoil.client.http.Transport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/// Writes the records of a backup into a running cluster, or compares them with it. Keys that are
/// not in the backup are not changed. Locks count as expired: their holders may have freed them
/// since.
final class RestoreRun {

  private final Backup backup;
  private final ClusterRecords cluster;
  private final String prefix;
  private final int workers;
  private final CopyProgress progress;

  /// The result of a restore.
  ///
  /// @param written how many records were written
  /// @param kept how many keys kept their existing value
  public record Restored(long written, long kept) {}

  /// The result of a comparison.
  ///
  /// @param equal how many keys have the backup's value and media type
  /// @param different how many keys have another value or media type
  /// @param missing how many keys have no value
  public record Verified(long equal, long different, long missing) {}

  /// A restore that is not started yet.
  ///
  /// @param prefix only keys that begin with this text are restored
  /// @param clients the number of simultaneous requests
  public RestoreRun(
      Backup backup, ClusterRecords cluster, String prefix, int clients, CopyProgress progress) {
    this.backup = backup;
    this.cluster = cluster;
    this.prefix = prefix;
    this.workers = clients;
    this.progress = progress;
  }

  /// Checks that the cluster has the same name as the one in the backup.
  ///
  /// @throws CommandFailedException if the names differ
  static void requireSameName(Backup backup, ClusterRecords cluster) throws InterruptedException {
    String existing = cluster.state().origin().cluster();
    String saved = backup.manifest().origin().cluster();
    if (!existing.equals(saved)) {
      throw new CommandFailedException(
          ExitCode.REFUSED,
          ("the backup is of cluster '%s', but this is cluster '%s'; to restore it anyway,"
                  + " add --other-cluster")
              .formatted(saved, existing));
    }
  }

  /// Checks before anything is written that no key has a different value in the cluster.
  ///
  /// @throws CommandFailedException if one has; it names the key
  public void requireNoConflict() throws IOException, InterruptedException {
    for (FileSummary file : backup.manifest().files()) {
      each(
          file,
          group -> {
            List<Optional<SavedRecord>> existing = read(group);
            requireSame(
                IntStream.range(0, group.size())
                    .filter(i -> existing.get(i).isPresent())
                    .mapToObj(group::get)
                    .toList());
          });
    }
  }

  /// Writes the records, or continues an interrupted restore.
  ///
  /// @throws CommandFailedException if a record cannot be written; records written before it stay
  /// @throws IOException if a file cannot be read or written
  public Restored restore(ConflictPolicy conflictPolicy, RestoreState state)
      throws IOException, InterruptedException {
    for (FileSummary file : backup.manifest().files()) {
      if (state.isDone(file)) {
        progress.partitions(1);
      } else {
        restore(file, conflictPolicy, state);
      }
    }
    state.finish();
    return new Restored(state.written(), state.kept());
  }

  /// Reads every key of the backup from the cluster, and compares the values.
  ///
  /// @throws CommandFailedException if the cluster does not answer
  public Verified verify() throws IOException, InterruptedException {
    var equal = new AtomicLong();
    var different = new AtomicLong();
    var missing = new AtomicLong();
    for (FileSummary file : backup.manifest().files()) {
      each(
          file,
          group -> {
            List<Optional<SavedRecord>> existing = read(group);
            long now = System.currentTimeMillis();
            for (int i = 0; i < group.size(); i++) {
              SavedRecord saved = group.get(i);
              if (existing.get(i).isPresent()) {
                (isSame(existing.get(i).get(), saved) ? equal : different).incrementAndGet();
              } else if (!saved.isExpiredAt(now)) {
                missing.incrementAndGet();
              }
            }
          });
    }
    return new Verified(equal.get(), different.get(), missing.get());
  }

  private List<Optional<SavedRecord>> read(List<SavedRecord> group) throws InterruptedException {
    return cluster.read(group.stream().map(SavedRecord::key).toList());
  }

  private void restore(FileSummary file, ConflictPolicy conflictPolicy, RestoreState state)
      throws IOException, InterruptedException {
    var written = new AtomicLong();
    var kept = new AtomicLong();
    each(
        file,
        group -> {
          int created = write(group, conflictPolicy, state.isContinued());
          written.addAndGet(created);
          kept.addAndGet(group.size() - created);
        });
    state.done(file, written.get(), kept.get());
  }

  /// @param isContinued whether an interrupted restore may have written some of the records: those
  ///   that are equal in the cluster
  /// @return how many records were written
  private int write(List<SavedRecord> group, ConflictPolicy conflictPolicy, boolean isContinued)
      throws InterruptedException {
    if (conflictPolicy == ConflictPolicy.OVERWRITE) {
      cluster.overwrite(group);
      return group.size();
    }
    List<SavedRecord> kept = cluster.create(group);
    if (conflictPolicy == ConflictPolicy.REFUSE && !kept.isEmpty()) {
      requireSame(kept);
    }
    return group.size() - (isContinued && !kept.isEmpty() ? different(kept) : kept).size();
  }

  private void requireSame(List<SavedRecord> kept) throws InterruptedException {
    List<SavedRecord> different = different(kept);
    if (!different.isEmpty()) {
      throw new CommandFailedException(
          ExitCode.REFUSED,
          "key '"
              + OneLine.of(different.getFirst().key().text())
              + "' has a different value in the cluster");
    }
  }

  /// Those of the records whose keys have another value in the cluster, or none.
  private List<SavedRecord> different(List<SavedRecord> records) throws InterruptedException {
    List<Optional<SavedRecord>> existing = read(records);
    return IntStream.range(0, records.size())
        .filter(i -> existing.get(i).filter(found -> isSame(found, records.get(i))).isEmpty())
        .mapToObj(records::get)
        .toList();
  }

  private static boolean isSame(SavedRecord one, SavedRecord other) {
    return Arrays.equals(one.value(), other.value())
        && one.contentType().equals(other.contentType());
  }

  /// What to do with each group of records.
  private interface Action {
    void on(List<SavedRecord> group) throws InterruptedException;
  }

  /// Processes the records of a file that have not expired, several groups at the same time. The
  /// next group is sent only when a worker is free.
  private void each(FileSummary file, Action action) throws IOException, InterruptedException {
    Workers sending = new Workers(workers);
    try (RecordsReader reader = backup.open(file)) {
      for (List<SavedRecord> group = next(reader);
          !group.isEmpty() && !sending.haveFailed();
          group = next(reader)) {
        List<SavedRecord> taken = group;
        sending.submit(
            () -> {
              action.on(taken);
              taken.forEach(saved -> progress.record(saved.bytes()));
            });
      }
    } finally {
      sending.finish();
    }
    progress.partitions(1);
  }

  private List<SavedRecord> next(RecordsReader reader) throws IOException {
    long soon = System.currentTimeMillis() + TimeLeft.MIN_MILLIS;
    List<SavedRecord> group = new ArrayList<>();
    long bytes = 0;
    while (group.size() < Transport.MAX_OPERATIONS && bytes < Transport.MAX_BYTES) {
      Optional<SavedRecord> saved = reader.next();
      if (saved.isEmpty()) {
        return group;
      }
      if (saved.get().key().text().startsWith(prefix)
          && !saved.get().isExpiredAt(soon)
          && !LockKeys.isLock(saved.get().key(), saved.get().expiresAtMillis())) {
        group.add(saved.get());
        bytes += saved.get().bytes();
      }
    }
    return group;
  }
}
