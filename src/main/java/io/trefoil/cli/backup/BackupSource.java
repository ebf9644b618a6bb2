package io.trefoil.cli.backup;

import io.trefoil.cli.backup.file.RecordsReader;
import io.trefoil.cli.backup.file.SavedRecord;
import io.trefoil.cli.load.RecordLine;
import io.trefoil.cli.load.RecordSource;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/// One file of a backup, as a source of records. A backup has each key once, so this source, unlike
/// those for text, does not remember keys: its memory does not grow with the file.
final class BackupSource implements RecordSource {

  private final RecordsReader reader;
  private final LongConsumer consumed;
  private long number;

  /// @param reader is closed with this source
  /// @param consumed takes the bytes of key and value of each record that is read
  BackupSource(RecordsReader reader, LongConsumer consumed) {
    this.reader = reader;
    this.consumed = consumed;
  }

  @Override
  public Optional<RecordLine> next() throws IOException {
    Optional<SavedRecord> next = reader.next();
    next.ifPresent(saved -> consumed.accept(saved.bytes()));
    return next.map(saved -> entry(++number, saved));
  }

  private static RecordLine entry(long number, SavedRecord saved) {
    Optional<Instant> expires =
        saved.expiresAtMillis() == 0
            ? Optional.empty()
            : Optional.of(Instant.ofEpochMilli(saved.expiresAtMillis()));
    return new RecordLine.Entry(
        number, saved.key(), saved.value(), Optional.of(saved.contentType()), expires, List.of());
  }

  @Override
  public void close() throws IOException {
    reader.close();
  }
}
