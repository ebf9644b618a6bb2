package io.trefoil.storage.rocks;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.table.Selection;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;

/// Reads a partition's registers in the order of their keys, as they were when the scan was opened.
/// It verifies all checksums. It does not fill the cache, because that would push out what clients
/// read.
final class RegisterScan implements Iterator<StoredRegister>, AutoCloseable {

  /// One call of the operating system fetches several blocks.
  private static final int READAHEAD_BYTES = 32 << 10;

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
                .map(text -> RegisterKey.of(partition, text.getBytes(StandardCharsets.UTF_8)))
                .orElse(RegisterKey.first(partition + 1)));
    this.options = within(end);
    this.rows = db.newIterator(options);
    seek(partition, RegisterKey.first(partition), after);
  }

  /// Opens a scan of the registers as they are in a snapshot of the database.
  RegisterScan(
      RocksDB db,
      Function<byte[], Register> decode,
      Selection.InSnapshot selection,
      Snapshot view) {
    Objects.requireNonNull(view, "the part of the snapshot has been discarded");
    int partition = selection.partition();
    String prefix = selection.prefix();
    byte[] first =
        prefix.isEmpty()
            ? RegisterKey.first(partition)
            : RegisterKey.of(partition, new Key(prefix));
    byte[] beyond = Arrays.copyOf(first, first.length + 1);
    beyond[first.length] = (byte) 0xff; // No text in UTF-8 has this byte.
    this.wanted = _ -> true;
    this.decode = decode;
    this.end = new Slice(beyond);
    this.options = within(end).setSnapshot(view);
    this.rows = db.newIterator(options);
    seek(partition, first, selection.after());
  }

  /// Goes to the first row from `first` on whose key comes after `after`.
  private void seek(int partition, byte[] first, Optional<Key> after) {
    rows.seek(
        after
            .map(key -> RegisterKey.of(partition, key))
            .map(place -> Arrays.copyOf(place, place.length + 1))
            .filter(next -> Arrays.compareUnsigned(next, first) > 0)
            .orElse(first));
  }

  /// Options for an iterator that stays in the partition in which it begins.
  ///
  /// @param end where it stops at the latest
  static ReadOptions within(Slice end) {
    return new ReadOptions()
        .setFillCache(false)
        .setReadaheadSize(READAHEAD_BYTES)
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
