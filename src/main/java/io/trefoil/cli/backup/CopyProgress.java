package io.trefoil.cli.backup;

import io.trefoil.cli.console.Progress;
import java.util.concurrent.atomic.AtomicLong;

/// Shows the progress of a backup. Safe for many threads.
final class CopyProgress {

  private final Progress progress;
  private final AtomicLong records = new AtomicLong();
  private final AtomicLong bytes = new AtomicLong();

  /// Shows the progress on a bar.
  CopyProgress(Progress progress) {
    this.progress = progress;
  }

  /// Counts partitions that were saved.
  void partitions(int count) {
    progress.step(count);
  }

  /// Counts one record.
  ///
  /// @param more the size of its key and value
  void record(long more) {
    long count = records.incrementAndGet();
    long sum = bytes.addAndGet(more);
    progress.note(() -> String.format("%,d records, %,d KiB", count, sum >> 10));
  }
}
