package io.trefoil.core.model.table;

import java.util.List;

/// Describes the change log that a node keeps on disk, without its changes.
///
/// @param run the run of the node that writes the log; 0 if no log is kept
/// @param earlier the earlier runs that wrote the same log, the oldest first
/// @param first the number of the oldest change on disk; `end + 1` if there is none
/// @param end the number of the last change
public record LogHead(long run, List<EarlierRun> earlier, long first, long end) {

  /// No log is kept on disk.
  public static final LogHead NONE = new LogHead(0, List.of(), 1, 0);

  /// The most changes from `first` to `end`.
  public static final int MAX_CHANGES = 1 << 16;

  /// Whether a log is kept on disk.
  public boolean isKept() {
    return run != 0;
  }

  /// The head after one more change was stored.
  public LogHead after(LogRow row) {
    return new LogHead(run, earlier, row.first(), row.number());
  }
}
