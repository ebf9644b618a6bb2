package io.trefoil.storage.rocks;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.table.Selection;
import java.util.Arrays;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/// Reads a partition's registers in the order of their keys, as they were when the scan was opened.
/// It verifies all checksums. It does not fill the cache, because that would push out what clients
/// read.
final class RegisterScan implements Iterator<StoredRegister>, AutoCloseable {

  private final Function<byte[], Register> decode;
  private final Predicate<Key> wanted;
  private final Slice end;
  private final ReadOptions options;
  private final RocksIterator rows;

  /// The key of the row at which [#rows] stands, once it is known to be wanted.
  private Optional<Key> found = Optional.empty();

  /// Opens a scan.
  RegisterScan(RocksDB db, Function<byte[], Register> decode, Selection.OfPartition selection) {
    int partition = selection.partition();
    Optional<Key> after = selection.after();
    this.wanted = selection.wanted();
    this.decode = decode;
    this.end =
        new Slice(
            selection
                .before()
                .map(key -> RegisterKey.of(partition, key))
                .orElse(RegisterKey.first(partition + 1)));
    this.options = within(end);
    this.rows = db.newIterator(options);
    byte[] place =
        after.map(key -> RegisterKey.of(partition, key)).orElse(RegisterKey.first(partition));
    rows.seek(place);
    if (after.isPresent() && rows.isValid() && Arrays.equals(rows.key(), place)) {
      rows.next();
    }
  }

  /// Options for an iterator that stays in the partition in which it begins.
  ///
  /// @param end where it stops at the latest
  static ReadOptions within(Slice end) {
    return new ReadOptions()
        .setFillCache(false)
        .setIterateUpperBound(end)
        .setPrefixSameAsStart(true);
  }

  @Override
  public boolean hasNext() {
    while (found.isEmpty() && rows.isValid()) {
      found = Optional.of(RegisterKey.at(rows.key())).filter(wanted);
      if (found.isEmpty()) {
        rows.next();
      }
    }
    return found.isPresent();
  }

  @Override
  public StoredRegister next() {
    if (!hasNext()) {
      throw new NoSuchElementException();
    }
    var stored = new StoredRegister(found.get(), decode.apply(rows.value()));
    found = Optional.empty();
    rows.next();
    return stored;
  }

  /// Fails if the scan ended early: an iterator also stops where it cannot read.
  void check() throws RocksDBException {
    rows.status();
  }

  @Override
  public void close() {
    rows.close();
    options.close();
    end.close();
  }
}
