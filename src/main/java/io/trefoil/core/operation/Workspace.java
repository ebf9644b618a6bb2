package io.trefoil.core.operation;

import io.trefoil.core.model.Check;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.KeyLock;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The keys of a transaction while it runs: their records at one instant, and its own writes.
public final class Workspace {
  private final Map<Key, Record> records;
  private final Map<Key, Record> written = new LinkedHashMap<>();
  private final Set<Key> missing = new LinkedHashSet<>();
  private final long wallMillis;
  private final long maxWork;
  private long work;
  private int writes;

  /// @param records a record or tombstone for each key. A key that is written must have its lock
  /// @param wallMillis the cluster's time, in milliseconds since 1970
  /// @param maxWork the budget for programs, as in [Interpreter#run]
  public Workspace(Map<Key, Record> records, long wallMillis, long maxWork) {
    this.maxWork = maxWork;
    this.records = records;
    this.wallMillis = wallMillis;
  }

  /// The time from which new expiries count, in milliseconds since 1970.
  public long wallMillis() {
    return wallMillis;
  }

  /// A key's record; empty if it has no value. Expiry has been judged before the run.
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
    writes++;
    Check.that(writes <= KeyLock.RESERVED_VERSIONS, "writes stay within the reserved versions");
    Check.that(missing.isEmpty(), "a run that lacks keys does not write");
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

  /// The version of a key's last write, even if that was a deletion. It is [Version#NONE] if the
  /// key was never written, or its tombstone has been removed.
  public Version lastVersion(Key key) {
    return latest(key).version();
  }

  /// The keys that were read although the workspace does not have them. They seem absent, so that
  /// the run can find further keys. But it must not write, and its result is discarded.
  public Set<Key> missing() {
    return missing;
  }

  /// The budget for programs. The result of a run that [spends][#spend] more is discarded.
  public long maxWork() {
    return maxWork;
  }

  /// Counts the work of a program.
  public void spend(long more) {
    work += more;
  }

  /// The work so far.
  public long work() {
    return work;
  }

  private Record latest(Key key) {
    Record known = written.getOrDefault(key, records.get(key));
    if (known == null) {
      missing.add(key);
      return Record.tombstone(Version.NONE);
    }
    return known;
  }
}
