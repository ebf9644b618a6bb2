package io.trefoil.core.snapshot.reader;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Check;
import io.trefoil.core.model.HiddenKeys;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.SnapshotId;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.SnapshotRequest;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.snapshot.reader.PartLookup.Merged;
import io.trefoil.core.snapshot.reader.PartLookup.Range;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/// Builds one page of a snapshot from a series of lookups. It goes through the partitions in their
/// order, and resolves each [LockedKey]. The page can end after any key.
final class PageBuilder {

  /// The approximate size of a page. Its last value may exceed that.
  private static final int MAX_BYTES = 1 << 20;

  /// From this size on, nothing more is fetched. What did not fit would have to be read again.
  private static final int FULL_BYTES = 3 << 18;

  /// The approximate size of a record in an answer, without key and value.
  private static final int RECORD_BYTES = 150;

  final long requestNumber;
  final long beganNanos;

  private final ClusterDirectory directory;
  private final LockedKey.Verdicts verdicts;
  private final Set<Rule> rules;
  private final SnapshotRequest.Read request;
  private final SequencedMap<Key, Record> values = new LinkedHashMap<>();
  private int bytes;

  /// What is not on the page yet.
  private SnapshotRequest.Read rest;

  /// The first records of [#rest], if they have been fetched.
  private Optional<Merged> fetched = Optional.empty();

  /// The first of them, while its lock is being looked up.
  private Optional<LockedKey> locked = Optional.empty();

  PageBuilder(
      long requestNumber,
      SnapshotRequest.Read request,
      long nanos,
      ClusterDirectory directory,
      LockedKey.Verdicts verdicts,
      Set<Rule> rules) {
    this.verdicts = verdicts;
    this.requestNumber = requestNumber;
    this.request = request;
    this.rest = request;
    this.beganNanos = nanos;
    this.directory = directory;
    this.rules = rules;
  }

  SnapshotId id() {
    return request.id();
  }

  /// Adds the records that are at hand, and returns what must be looked up next; nothing if the
  /// page is complete. Call this again only when all of that is [#found].
  List<Range> advance() {
    while (bytes < (fetched.isEmpty() ? FULL_BYTES : MAX_BYTES) && !isAtEnd()) {
      if (fetched.isEmpty()) {
        return List.of(
            new Range(
                rest.from(), rest.prefix(), rest.after(), Selection.InSnapshot.MAX_REGISTERS));
      }
      Map.Entry<Key, Record> first = firstFetched();
      if (first == null) {
        rest = fetched.get().end().map(rest::behind).orElseGet(rest::nextPartition);
        fetched = Optional.empty();
      } else if (first.getValue().lock().isPresent() && rules.contains(Rule.SNAPSHOT_DECISIONS)) {
        LockedKey key =
            locked.orElseGet(
                () -> new LockedKey(id(), first.getKey(), first.getValue(), verdicts, rules));
        List<Key> needed = key.needed();
        locked = Optional.of(key).filter(_ -> !needed.isEmpty());
        if (locked.isPresent()) {
          return needed.stream().map(this::rangeOf).toList();
        }
        add(first.getKey(), key.result());
      } else {
        add(first.getKey(), first.getValue());
      }
    }
    return List.of();
  }

  /// A key is the first of all keys that have it as their prefix.
  private Range rangeOf(Key key) {
    return new Range(directory.partitionOf(key), key.text(), Optional.empty(), 1);
  }

  /// Null if all that was fetched is on the page.
  private Map.Entry<Key, Record> firstFetched() {
    Map.Entry<Key, Register> first = fetched.orElseThrow().records().firstEntry();
    return first == null
        ? null
        : Map.entry(first.getKey(), first.getValue().record().orElseThrow());
  }

  /// Takes the result of a lookup that [#advance] has asked for.
  void found(Range range, Merged result) {
    if (locked.isEmpty()) {
      fetched = Optional.of(result);
    } else {
      var key = new Key(range.prefix());
      locked
          .get()
          .found(key, Optional.ofNullable(result.records().get(key)).flatMap(Register::record));
    }
  }

  private void add(Key key, Record record) {
    Merged source = fetched.orElseThrow();
    Key first = source.records().pollFirstEntry().getKey();
    Check.that(key.equals(first), "a page skips no record");
    rest = rest.behind(key);
    if (record.visibleAt(source.wallMillis()) && !HiddenKeys.contains(key)) {
      values.put(key, record.withLock(Optional.empty()));
      bytes += RECORD_BYTES + key.bytes() + record.valueBytes();
    }
  }

  private boolean isAtEnd() {
    return rest.from() >= Math.min(rest.to(), directory.partitions());
  }

  /// Whether the next page would begin later than this one.
  boolean hasProgress() {
    return !rest.equals(request);
  }

  Outcome.SnapshotPage build() {
    return new Outcome.SnapshotPage(values, isAtEnd() ? Optional.empty() : Optional.of(rest));
  }
}
