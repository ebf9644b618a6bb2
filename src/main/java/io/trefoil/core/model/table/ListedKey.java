package io.trefoil.core.model.table;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import java.util.Optional;

/// A key in a listing.
///
/// @param version the version of its value; empty if its voters hold different records, so that
///   only a read can tell whether it has a value
/// @param expiresAtMillis when the value expires, in milliseconds since 1970; 0 for never
/// @param summary of the value; empty if the version is
public record ListedKey(
    Key key, Optional<Version> version, long expiresAtMillis, Optional<ValueSummary> summary) {

  /// A key that must be read.
  public static ListedKey disputed(Key key) {
    return new ListedKey(key, Optional.empty(), 0, Optional.empty());
  }

  /// A key for which a read has found a value.
  public static ListedKey of(Key key, Record found) {
    return new ListedKey(
        key,
        Optional.of(found.version()),
        found.expiresAtMillis(),
        found.value().map(ValueSummary::of));
  }

  /// The key's value, if it came with the listing.
  public Optional<Value> value() {
    return summary.flatMap(ValueSummary::value);
  }

  /// The same key without the bytes of its value.
  public ListedKey withoutContent() {
    return new ListedKey(key, version, expiresAtMillis, summary.map(ValueSummary::withoutContent));
  }
}
