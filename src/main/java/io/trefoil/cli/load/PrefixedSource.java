package io.trefoil.cli.load;

import io.trefoil.core.model.Key;
import java.io.IOException;
import java.util.Optional;

/// The records of another source, with a prefix before each key.
record PrefixedSource(String prefix, RecordSource source) implements RecordSource {

  @Override
  public Optional<RecordLine> next() throws IOException {
    return source.next().map(line -> line instanceof RecordLine.Entry entry ? moved(entry) : line);
  }

  private RecordLine moved(RecordLine.Entry entry) {
    try {
      return new RecordLine.Entry(
          entry.number(),
          new Key(prefix + entry.key().text()),
          entry.value(),
          entry.contentType(),
          entry.expires(),
          entry.lost());
    } catch (IllegalArgumentException e) {
      return new RecordLine.Malformed(entry.number(), "with --prefix, " + e.getMessage());
    }
  }

  @Override
  public void close() throws IOException {
    source.close();
  }
}
