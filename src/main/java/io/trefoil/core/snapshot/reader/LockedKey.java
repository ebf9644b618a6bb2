package io.trefoil.core.snapshot.reader;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Check;
import io.trefoil.core.model.DecidedWrite;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.KeyLock;
import io.trefoil.core.model.LockId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.SnapshotId;
import io.trefoil.core.model.TransactionId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/// Finds out what a locked key holds in a snapshot: its transaction's write if that has committed
/// in the snapshot, and otherwise the record under the lock.
///
/// Usually the primary lock tells. If that is staged and has no decision, the transaction is
/// committed only if all its other keys have their locks too ([Rule#SNAPSHOT_STAGED_LOCKS]).
final class LockedKey {
  private static final int LOOKUPS_AT_ONCE = 8;

  /// For recent staged transactions, whether each is committed in its snapshot. Without this, each
  /// key of a transaction would look up all the others again.
  static final class Verdicts {
    private static final int MAX_SIZE = 4_096;

    private final SequencedMap<Subject, Boolean> known = new LinkedHashMap<>();

    private void put(Subject subject, boolean isCommitted) {
      known.put(subject, isCommitted);
      if (known.size() > MAX_SIZE) {
        known.pollFirstEntry();
      }
    }
  }

  private record Subject(SnapshotId snapshot, TransactionId transaction) {}

  private final Key key;
  private final Record record;
  private final KeyLock lock;
  private final Key primary;
  private final Subject subject;
  private final Verdicts verdicts;
  private final Set<Rule> rules;

  /// For each key that was looked up, its lock if that belongs to the same transaction.
  private final Map<Key, Optional<KeyLock>> found = new LinkedHashMap<>();

  LockedKey(SnapshotId snapshot, Key key, Record record, Verdicts verdicts, Set<Rule> rules) {
    this.key = key;
    this.record = record;
    this.lock = record.lock().orElseThrow();
    this.primary =
        lock.stage().isPresent() ? lock.stage().get().primary() : lock.primaryOf(key).key();
    this.subject = new Subject(snapshot, lock.owner());
    this.verdicts = verdicts;
    this.rules = rules;
  }

  /// The keys to look up next; none if the [#result] is known.
  List<Key> needed() {
    if (verdicts.known.containsKey(subject)) {
      return List.of();
    }
    if (!found.containsKey(primary)) {
      return List.of(primary);
    }
    return found
        .get(primary)
        .filter(first -> first.decision().isEmpty())
        .flatMap(KeyLock::stage)
        .stream()
        .flatMap(stage -> stage.others().stream())
        .filter(other -> !found.containsKey(other))
        .limit(LOOKUPS_AT_ONCE)
        .toList();
  }

  /// Takes what the snapshot holds for a [#needed] key.
  void found(Key other, Optional<Record> held) {
    found.put(other, held.flatMap(Record::lock).filter(each -> each.owner().equals(lock.owner())));
  }

  Record result() {
    Check.that(needed().isEmpty(), "all keys that decide have been looked up");
    return (lock.stage().isPresent() ? stagedWrite() : decidedWrite()).orElse(record);
  }

  private Optional<Record> stagedWrite() {
    Boolean known = verdicts.known.get(subject);
    boolean isCommitted = known == null ? lock.isCommitted(found::get) : known;
    verdicts.put(subject, isCommitted);
    return lock.stagedWrite()
        .filter(_ -> isCommitted && rules.contains(Rule.SNAPSHOT_STAGED_LOCKS));
  }

  private Optional<Record> decidedWrite() {
    return found
        .get(primary)
        .filter(first -> first.version().equals(lock.primaryOf(key).version()))
        .stream()
        .flatMap(first -> first.decision().stream())
        .filter(write -> write.lock().equals(new LockId(key, lock.version())))
        .findFirst()
        .flatMap(DecidedWrite::record);
  }
}
