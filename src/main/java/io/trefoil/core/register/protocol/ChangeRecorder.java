package io.trefoil.core.register.protocol;

import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.model.table.LogRow;
import java.util.Optional;

/// The change log, as the registers see it when they begin to write a record.
public interface ChangeRecorder {

  /// Whether a record that is copied into a partition is a change, and not old data that fills a
  /// new replica.
  boolean logsCopies(int partition);

  /// Gives a change its number. Changes become durable in the order of these calls.
  ///
  /// @return what must be stored in the same write as the record; empty if the log is not on disk
  Optional<LogRow> record(HeldKey change);
}
