package io.trefoil.cli.backup;

import io.trefoil.cli.backup.file.Backup;
import io.trefoil.cli.backup.file.FileSummary;
import io.trefoil.cli.backup.file.RecordsReader;
import io.trefoil.cli.backup.file.SavedRecord;
import io.trefoil.cli.load.RecordLine;
import io.trefoil.cli.load.RecordSource;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/// A backup as a source of records. A backup has each key once, so this source, unlike those for
/// text, does not remember keys: its memory does not grow with the backup.
final class BackupSource implements RecordSource {

  private final Backup backup;
  private final Iterator<FileSummary> files;
  private final InstantSource clock;
  private final LongConsumer consumed;
  private Optional<RecordsReader> reader = Optional.empty();
  private long number;

  /// @param clock tells the cluster's time
  /// @param consumed takes the bytes of key and value of each record that is read
  BackupSource(Backup backup, InstantSource clock, LongConsumer consumed) {
    this.clock = clock;
    this.backup = backup;
    this.files = backup.manifest().files().iterator();
    this.consumed = consumed;
  }

  @Override
  public Optional<RecordLine> next() throws IOException {
    Optional<SavedRecord> next = reader.isPresent() ? reader.get().next() : Optional.empty();
    while (next.isEmpty() && files.hasNext()) {
      close();
      reader = Optional.of(backup.open(files.next()));
      next = reader.get().next();
    }
    next.ifPresent(saved -> consumed.accept(saved.bytes()));
    return next.map(saved -> entry(++number, saved, clock));
  }

  /// An entry expires by this machine's clock, after the time that is left by the cluster's.
  static RecordLine entry(long number, SavedRecord saved, InstantSource clock) {
    Optional<Instant> expires =
        saved.expiresAtMillis() == 0
            ? Optional.empty()
            : Optional.of(Instant.now().plusMillis(saved.expiresAtMillis() - clock.millis()));
    return new RecordLine.Entry(
        number, saved.key(), saved.value(), Optional.of(saved.contentType()), expires, List.of());
  }

  @Override
  public void close() throws IOException {
    if (reader.isPresent()) {
      reader.get().close();
      reader = Optional.empty();
    }
  }
}
