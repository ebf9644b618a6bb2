package io.trefoil.storage.rocks;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.table.KeyScope;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.rocksdb.RocksDBException;

/// Reads the registers to which the rows of an index lead, in the order of the rows. It reads a few
/// registers at a time. That is faster than one by one, and larger groups are no faster. Groups
/// also stay small because any row may lead to a value of the largest size.
final class IndexScan implements Iterator<StoredRegister>, AutoCloseable {

  private static final int AT_ONCE = 16;

  /// Where a register lies.
  record Place(int partition, Key key) {}

  /// Reads registers.
  interface Source {

    /// Whether the registers of a partition are left out.
    boolean isLeftOut(int partition);

    /// Reads the registers at these places. One that is gone is left out.
    ///
    /// @return one part for each place. Large values are read only when their part is asked for
    List<Supplier<Optional<StoredRegister>>> read(List<Place> places);
  }

  private final RowCursor rows;
  private final Predicate<Key> wanted;
  private final Source source;
  private final Queue<StoredRegister> ready = new ArrayDeque<>();
  private final Queue<Supplier<Optional<StoredRegister>>> parts = new ArrayDeque<>();
  private Optional<KeyScope.WithPrefix> skipping = Optional.empty();

  IndexScan(RowCursor rows, Predicate<Key> wanted, Source source) {
    this.rows = rows;
    this.wanted = wanted;
    this.source = source;
  }

  /// Makes the scan skip the rest of a folder where the scope allows that. A group of reads then
  /// ends at the first key in a folder, because that key's register decides whether the rest of the
  /// folder can be skipped.
  IndexScan skipping(KeyScope.WithPrefix scope) {
    skipping = Optional.of(scope).filter(KeyScope.WithPrefix::skips);
    return this;
  }

  @Override
  public boolean hasNext() {
    while (ready.isEmpty() && (!parts.isEmpty() || rows.hasRow())) {
      if (parts.isEmpty()) {
        parts.addAll(source.read(nextPlaces()));
      } else if (parts.remove().get().orElse(null) instanceof StoredRegister stored) {
        ready.add(stored);
        skipping
            .flatMap(scope -> scope.skipAfter(stored))
            .map(IndexTable::keyRow)
            .ifPresent(rows::skipPast);
      }
    }
    return !ready.isEmpty();
  }

  private List<Place> nextPlaces() {
    List<Place> places = new ArrayList<>(AT_ONCE);
    for (boolean isInFolder = false;
        !isInFolder && places.size() < AT_ONCE && rows.hasRow();
        rows.advance()) {
      int partition = IndexTable.partitionOf(rows.value());
      Key key = IndexTable.keyOf(rows.row());
      if (!source.isLeftOut(partition) && wanted.test(key)) {
        places.add(new Place(partition, key));
        isInFolder = skipping.flatMap(scope -> scope.level().folderOf(key)).isPresent();
      }
    }
    return places;
  }

  @Override
  public StoredRegister next() {
    if (!hasNext()) {
      throw new NoSuchElementException("the selection has ended");
    }
    return ready.remove();
  }

  /// Fails if the scan ended early: an iterator also stops where it cannot read.
  void check() throws RocksDBException {
    rows.check();
  }

  @Override
  public void close() {
    rows.close();
  }
}
