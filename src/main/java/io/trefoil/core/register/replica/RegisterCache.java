package io.trefoil.core.register.replica;

import io.trefoil.core.machine.Check;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The registers one replica has in memory: those used last, bounded by bytes and in number, and
/// always those whose newest state is not on disk yet.
public final class RegisterCache {

  /// What an entry takes beside the text of its key and its value.
  private static final int ENTRY_BYTES = 600;

  /// One register in memory.
  public static final class Entry {
    final int partition;
    final Key key;
    public Register latest;
    Register durable;
    int unpersisted;
    long requestId;
    private int bytes;

    private Entry(int partition, Key key, Register register) {
      this.partition = partition;
      this.key = key;
      this.latest = register;
      this.durable = register;
    }

    /// The newest state on disk.
    Register durable() {
      return durable;
    }
  }

  /// The registers whose newest state is on disk, least recently used first.
  private final Map<Key, Entry> written = new LinkedHashMap<>(1_024, 0.75f, true);

  /// The others. They cannot be evicted.
  private final Map<Key, Entry> writing = new LinkedHashMap<>();

  private final long capacityBytes;
  private final int mostWritten;
  private long bytes;

  /// @param capacityBytes about how much memory the registers may take
  /// @param mostWritten how many registers are kept whose newest state is on disk
  RegisterCache(long capacityBytes, int mostWritten) {
    this.mostWritten = mostWritten;
    this.capacityBytes = capacityBytes;
  }

  /// The register, if it is in memory.
  Optional<Entry> find(Key key) {
    Entry entry = written.get(key);
    return Optional.ofNullable(entry == null ? writing.get(key) : entry);
  }

  /// Takes a register as it was read from disk.
  Entry load(int partition, Key key, Register register) {
    Entry entry = new Entry(partition, key, register);
    Check.that(
        written.put(key, entry) == null && !writing.containsKey(key),
        () -> "a register is loaded once: " + key);
    resize(entry);
    return entry;
  }

  /// Moves a register on to a state that is being persisted.
  void advance(Entry entry, Register next) {
    Register latest = entry.latest;
    Check.that(
        next.promised().compareTo(latest.promised()) >= 0
            && next.accepted().compareTo(latest.accepted()) >= 0
            && next.promised().compareTo(next.accepted()) >= 0,
        () -> "a register never goes back: " + entry.key + " from " + latest + " to " + next);
    entry.latest = next;
    if (entry.unpersisted++ == 0) {
      Check.that(written.remove(entry.key, entry), "only a register in memory is changed");
      writing.put(entry.key, entry);
    }
  }

  /// A state moved on to earlier is on disk. A register that was forgotten meanwhile stays so.
  void persisted(Entry entry, Register state) {
    entry.durable = state;
    if (--entry.unpersisted == 0 && writing.remove(entry.key, entry)) {
      written.put(entry.key, entry);
    }
  }

  /// Forgets a register whose newest state is on disk.
  void remove(Entry entry) {
    if (written.remove(entry.key, entry)) {
      bytes -= entry.bytes;
    }
  }

  /// Forgets all registers of a partition.
  void removeAll(int partition) {
    for (Map<Key, Entry> entries : List.of(written, writing)) {
      for (Iterator<Entry> all = entries.values().iterator(); all.hasNext(); ) {
        Entry entry = all.next();
        if (entry.partition == partition) {
          all.remove();
          bytes -= entry.bytes;
        }
      }
    }
  }

  /// Notes that an entry's value changed, and makes room.
  void resize(Entry entry) {
    int size = ENTRY_BYTES + entry.key.text().length() + entry.latest.memoryBytes();
    bytes += size - entry.bytes;
    entry.bytes = size;
    if (isTooFull()) {
      evict(entry);
    }
  }

  private boolean isTooFull() {
    return bytes > capacityBytes || written.size() > mostWritten;
  }

  private void evict(Entry kept) {
    Iterator<Entry> eldest = written.values().iterator();
    while (isTooFull() && eldest.hasNext()) {
      Entry entry = eldest.next();
      if (entry != kept) {
        eldest.remove();
        bytes -= entry.bytes;
      }
    }
  }
}
