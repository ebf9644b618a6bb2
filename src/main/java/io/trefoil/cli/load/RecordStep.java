package io.trefoil.cli.load;

import java.util.List;

/// What is done with the records: they are written, or read back.
@FunctionalInterface
public interface RecordStep {

  /// Processes some records.
  ///
  /// @return one result for each
  /// @throws InterruptedException if this thread is interrupted
  List<RecordResult> apply(List<RecordLine.Entry> entries) throws InterruptedException;
}
