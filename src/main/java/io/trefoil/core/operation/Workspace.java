package io.trefoil.core.operation;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// The keys of a transaction while it runs: their records at one instant, and its own writes.
public final class Workspace {
  private final Map<Key, Record> records;
  private final Map<Key, Record> written = new LinkedHashMap<>();
  private final long wallMillis;

  /// @param records a record or tombstone for each key. A key that is written must have its lock
  /// @param wallMillis the cluster's time, in milliseconds since 1970
  public Workspace(Map<Key, Record> records, long wallMillis) {
    this.records = records;
    this.wallMillis = wallMillis;
  }

  /// The time from which new expiries count, in milliseconds since 1970.
  public long wallMillis() {
    return wallMillis;
  }

  /// A key's record; empty if it has no value. A value that has reached its expiry since it was
  /// locked is still there.
  public Optional<Record> get(Key key) {
    Record record = latest(key);
    return record.value().isPresent()
        ? Optional.of(new Record(record.version(), record.value(), record.expiresAtMillis()))
        : Optional.empty();
  }

  /// Writes a key, and returns the new version, which is the next one that its lock has reserved.
  ///
  /// @param value empty to delete the key
  /// @param expiresAtMillis milliseconds since 1970; 0 for never
  public Version put(Key key, Optional<Value> value, long expiresAtMillis) {
    Record before = latest(key);
    Version version = before.lock().orElseThrow().versionAfter(before.version());
    written.put(
        key,
        new Record(
            version,
            value,
            value.isPresent() ? expiresAtMillis : 0,
            Optional.empty(),
            before.lock()));
    return version;
  }

  /// The last record of each key that was written, with the key's lock.
  public Map<Key, Record> written() {
    return written;
  }

  private Record latest(Key key) {
    return written.getOrDefault(key, records.get(key));
  }
}
