package io.trefoil.storage;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.table.ScanPage;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.node.RecoveredState;
import io.trefoil.core.node.Write;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The durable state of one node: its identity, its votes, its cluster map, its registers. There
/// are two implementations: [RocksStore] on disk, and [MemoryStore] for tests and caches.
///
/// Each opening counts as a start of the node, and the new run number is durable before the store
/// is used. One thread commits, any thread may read.
public interface Store extends AutoCloseable {

  /// The state at the time of opening, with the run number of this start.
  RecoveredState recovered();

  /// Commits writes, all of them or none. If several change the same register, the last one wins.
  ///
  /// @param durable whether the writes must survive a loss of power once this returns; if not, they
  ///   survive the end of the process, and a loss of power only after the next [#sync]
  /// @throws IOException if the writes may be lost; the store must not be used any more
  void commit(List<Write> writes, boolean durable) throws IOException;

  /// Makes all earlier commits survive a loss of power.
  ///
  /// @throws IOException as [#commit]
  void sync() throws IOException;

  /// Reads a register; may wait for the disk.
  ///
  /// @return [Register#EMPTY] if there is none
  /// @throws DamagedRegisterException if its checksum is wrong or it cannot be decoded;
  ///   [#recovered] lists the partition after the next start
  /// @throws IOException if it cannot be read; the store must not be used any more
  Register load(int partition, Key key) throws IOException;

  /// Reads a register if it is at hand. This never waits for the disk.
  ///
  /// @return empty if [#load] must read it
  Optional<Register> loadFromMemory(int partition, Key key);

  /// Reads a page of registers; may wait for the disk. Over several partitions, those that were
  /// damaged at the time of opening are left out, and those of [#leaveOut].
  ///
  /// @param maxBytes about how much to read at most; at least one register is read
  /// @throws DamagedRegisterException as [#load]
  /// @throws IOException as [#load]
  ScanPage scan(Selection selection, int maxBytes) throws IOException;

  /// From now on, skips a damaged partition in scans over several partitions. Call this only once
  /// the node knows of the damage. Otherwise it would take a page without that partition for
  /// complete.
  void leaveOut(int partition);

  /// The space on the disk; may wait for it. While the disk is full, this also begins to give back
  /// the space of deleted values.
  ///
  /// @throws IOException if it cannot be measured
  DiskSpace space() throws IOException;

  /// Whether a damaged file was found since the store was opened. The next opening repairs the
  /// store.
  default boolean isDamaged() {
    return false;
  }

  /// The folder with the damaged files that repairs have set aside; empty if there is none.
  default Optional<Path> setAside() {
    return Optional.empty();
  }

  /// Deletes the folder of [#setAside]; may wait for the disk.
  ///
  /// @throws IOException if some of it remains
  default void deleteSetAside() throws IOException {}

  /// The bytes that its caches and its write buffers take outside the heap; 0 once it is closed.
  default long memoryBytes() {
    return 0;
  }

  /// Whether [#commit], [#load] and [#scan] may wait for a disk. If so, they must not be called on
  /// an event loop.
  boolean blocks();

  @Override
  void close();
}
