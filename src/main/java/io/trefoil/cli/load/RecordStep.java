package io.trefoil.cli.load;

import java.util.List;

/// What a [RecordPipeline] does with each group of records, such as writing it. [RecordSteps] makes
/// the steps. Many threads use one step at the same time.
@FunctionalInterface
public interface RecordStep {

  /// Processes one group. A request that fails becomes the result of its records, not an exception.
  ///
  /// @return one result for each record, in the same order
  /// @throws InterruptedException if this thread is interrupted
  List<RecordResult> apply(List<RecordLine.Entry> entries) throws InterruptedException;
}
