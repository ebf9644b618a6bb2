package io.trefoil.cli.load;

import io.trefoil.core.model.Key;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// What a [RecordSource] has read: a record, or a line that should have been one.
public sealed interface RecordLine {

  /// The number of the line, from 1. A file without lines numbers its records.
  long number();

  /// A key and its value.
  ///
  /// @param value must not be changed
  /// @param contentType empty if the file does not say
  /// @param expires empty if the file does not say
  /// @param lost the names of the record's fields that this store has no place for
  record Entry(
      long number,
      Key key,
      byte[] value,
      Optional<String> contentType,
      Optional<Instant> expires,
      List<String> lost)
      implements RecordLine {

    /// A record that is only a key and a value.
    public Entry(long number, Key key, byte[] value) {
      this(number, key, value, Optional.empty(), Optional.empty(), List.of());
    }

    /// Whether the value has expired at that moment.
    boolean isExpiredAt(Instant moment) {
      return expires.filter(end -> !end.isAfter(moment)).isPresent();
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Entry(var n, var k, var v, var type, var end, var fields)
          && contentType.equals(type)
          && expires.equals(end)
          && lost.equals(fields)
          && number == n
          && key.equals(k)
          && Arrays.equals(value, v);
    }

    @Override
    public int hashCode() {
      return 31 * key.hashCode() + Arrays.hashCode(value);
    }
  }

  /// A line that is rightly left out.
  record Skipped(long number, String reason) implements RecordLine {}

  /// A line that is not a record.
  ///
  /// @param reason what is wrong with it
  record Malformed(long number, String reason) implements RecordLine {}
}
