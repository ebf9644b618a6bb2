package io.trefoil.cli.load;

import java.io.IOException;
import java.util.Optional;

/// Reads the records of a file one by one: text, an export of another store, or a backup. A source
/// returns each key at most once, because a [RecordPipeline] writes records in any order.
public interface RecordSource extends AutoCloseable {

  /// The next record, or what is wrong with it; empty at the end.
  ///
  /// @throws IOException if the file cannot be read further
  Optional<RecordLine> next() throws IOException;

  /// How many values so far end with a carriage return, which is part of the value.
  default long carriageReturns() {
    return 0;
  }

  @Override
  void close() throws IOException;
}
