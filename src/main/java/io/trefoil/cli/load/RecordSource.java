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

  @Override
  void close() throws IOException;
}
