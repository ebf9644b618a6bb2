package io.trefoil.core.register.replica;

import io.trefoil.core.machine.Now;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Value;
import io.trefoil.core.register.protocol.RegisterMessage.Settled;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;

/// The keys that one replica accepted and that are not yet known to be on every voter, oldest
/// first. Bounded: beyond the bound the oldest keys are no longer recorded, and their partitions
/// must be compared as a whole. Not the newest: then every partition that is written would
/// overflow, again and again. Only the names of such keys stay, as suspects for that comparison.
public final class PendingKeys {

  /// About what one recorded key takes.
  static final int ENTRY_BYTES = 300;

  /// A key that is pending.
  ///
  /// @param ballot under which it was accepted here last
  /// @param valueBytes the size of that value
  /// @param sinceNanos when that was, or when its last repair began, on the monotonic clock
  /// @param firstNanos when the first record was accepted here that is not on every voter
  public record Entry(
      int partition, Key key, Ballot ballot, int valueBytes, long sinceNanos, long firstNanos) {

    /// How much longer than a small value this one may be on its way to the other voters.
    public long transferNanos() {
      return Duration.ofMillis(Value.transferMillis(valueBytes)).toNanos();
    }

    private Entry at(long since, long first) {
      return new Entry(partition, key, ballot, valueBytes, since, first);
    }
  }

  private final SequencedMap<Key, Entry> entries = new LinkedHashMap<>();
  private final Map<Integer, Set<Key>> keys = new LinkedHashMap<>();

  /// By partition: the latest time of a key that is no longer recorded.
  private final Map<Integer, Long> overflowedNanos = new LinkedHashMap<>();

  private final PackedKeys suspects;
  private final int capacity;

  /// @param capacityBytes about how much memory the recorded keys and the suspects may take
  /// @param most how many keys are recorded at most
  public PendingKeys(long capacityBytes, int most) {
    this.capacity = (int) Math.min(most, capacityBytes / 2 / ENTRY_BYTES);
    this.suspects = new PackedKeys(capacityBytes / 2);
  }

  /// A key was accepted here under a ballot.
  void add(int partition, Key key, Ballot ballot, int valueBytes, Now now) {
    Entry before = entries.remove(key);
    if (before == null) {
      keys.computeIfAbsent(partition, _ -> new LinkedHashSet<>()).add(key);
    }
    long first = before == null ? now.nanos() : before.firstNanos;
    entries.put(key, new Entry(partition, key, ballot, valueBytes, now.nanos(), first));
    if (entries.size() > capacity) {
      Entry oldest = entries.firstEntry().getValue();
      overflowedNanos.merge(oldest.partition, oldest.sinceNanos, Math::max);
      suspect(oldest.partition, oldest.key, oldest.sinceNanos);
      remove(oldest);
    }
  }

  /// Every voter holds this ballot. A later one is still pending.
  void settle(Key key, Ballot ballot) {
    Entry entry = entries.get(key);
    if (entry == null) {
      return;
    }
    if (entry.ballot.above(ballot)) {
      entries.replace(key, entry.at(entry.sinceNanos, entry.sinceNanos));
    } else {
      remove(entry);
    }
  }

  /// A partition's replica was found equal on all voters after all that was accepted here by then,
  /// or is gone.
  public void settle(int partition, long untilNanos) {
    overflowedNanos.computeIfPresent(partition, (_, last) -> last <= untilNanos ? null : last);
    suspects.clear(partition, untilNanos);
    for (Key key : List.copyOf(keys.getOrDefault(partition, Collections.emptySet()))) {
      Entry entry = entries.get(key);
      if (entry.sinceNanos <= untilNanos) {
        remove(entry);
      }
    }
  }

  private void remove(Entry entry) {
    entries.remove(entry.key);
    Set<Key> others = keys.get(entry.partition);
    others.remove(entry.key);
    if (others.isEmpty()) {
      keys.remove(entry.partition);
    }
  }

  /// The earliest time up to which a partition must be settled to have fewer pending keys; empty if
  /// it has none.
  public OptionalLong sinceNanos(int partition) {
    long since = overflowedNanos.getOrDefault(partition, Long.MAX_VALUE);
    for (Key key : keys.getOrDefault(partition, Collections.emptySet())) {
      since = Math.min(since, entries.get(key).sinceNanos);
    }
    return since == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(since);
  }

  /// The keys pending since then or earlier, oldest first.
  ///
  /// @param isLeftOut keys that do not count
  public List<Entry> olderThan(long nanos, int most, Predicate<Entry> isLeftOut) {
    List<Entry> old = new ArrayList<>();
    for (Entry entry : entries.values()) {
      if (entry.sinceNanos > nanos || old.size() >= most) {
        break;
      }
      if (!isLeftOut.test(entry)) {
        old.add(entry);
      }
    }
    return old;
  }

  /// Moves a key behind all others, as if it had been accepted now: its repair has begun.
  public void postpone(Entry entry, Now now) {
    if (entries.remove(entry.key, entry)) {
      entries.put(entry.key, entry.at(now.nanos(), entry.firstNanos));
    }
  }

  /// The keys of a partition that are pending, have overflowed, or were given to [#suspect].
  public Set<Key> suspects(int partition) {
    Set<Key> all = suspects.of(partition);
    all.addAll(keys.getOrDefault(partition, Collections.emptySet()));
    return all;
  }

  /// Another voter may differ in this key, until its partition is settled up to that time.
  public void suspect(int partition, Key key, long nanos) {
    suspects.add(partition, key, nanos);
  }

  /// Whether a key is recorded as pending with that time or a later one.
  public boolean isPendingSince(Key key, long nanos) {
    return entries.containsKey(key) && entries.get(key).sinceNanos >= nanos;
  }

  /// Whether a settled record may be a tombstone: it is pending here and has no bytes, or it is not
  /// recorded. Then it has overflowed, or it is settled because it has expired.
  boolean mayBeDeleted(Settled settled) {
    Entry entry = entries.get(settled.key());
    if (entry == null) {
      return true;
    }
    return entry.valueBytes == 0
        && entry.partition == settled.partition()
        && entry.ballot.equals(settled.ballot());
  }

  /// How many keys are recorded as pending.
  public int size() {
    return entries.size();
  }

  /// The partitions of which not all pending keys are recorded. They are compared as a whole.
  public BitSet overflowed() {
    BitSet partitions = new BitSet();
    overflowedNanos.keySet().forEach(partitions::set);
    return partitions;
  }

  /// The partitions of which something has been pending for longer than a given time. Under load
  /// some keys always are pending for a moment.
  public BitSet overdue(Duration grace, Now now) {
    BitSet overdue = overflowed();
    for (Entry entry : entries.values()) {
      if (!overdue.get(entry.partition)
          && now.nanos() - entry.firstNanos > grace.toNanos() + entry.transferNanos()) {
        overdue.set(entry.partition);
      }
    }
    return overdue;
  }
}
