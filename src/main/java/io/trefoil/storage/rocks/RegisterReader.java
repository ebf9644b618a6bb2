package io.trefoil.storage.rocks;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.table.KeyScope;
import io.trefoil.core.model.table.ScanPage;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.model.table.ViewWrite;
import io.trefoil.storage.DamagedRegisterException;
import io.trefoil.storage.StoreCodecs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.Snapshot;
import org.rocksdb.WriteBatch;

/// Reads registers. If one is damaged, this node's replica of its partition is marked as damaged,
/// so that it is known after a restart. Any thread may use it.
final class RegisterReader implements IndexScan.Source {

  /// How many probes are left out after two in a row have failed.
  private static final int SKIPPED_PROBES = 8;

  /// A read of several registers leaves out the rest when it has so many bytes.
  private static final int BYTES_AT_ONCE = 256 << 10;

  private final RocksDatabase database;
  private final StoreCodecs codecs;
  private final IndexTable index;
  private final DamageMark mark;
  private final RowCache cache;
  private final AtomicInteger skippedProbes = new AtomicInteger();
  private final AtomicBoolean hasProbeFailed = new AtomicBoolean();

  /// The partitions that the node knows to be damaged.
  private final Set<Integer> damaged = ConcurrentHashMap.newKeySet();

  /// RocksDB's snapshots, by the number of their view.
  private final Map<Long, Snapshot> views = new ConcurrentHashMap<>();

  /// @param damaged the partitions that are known to be damaged
  RegisterReader(
      RocksDatabase database,
      StoreCodecs codecs,
      IndexTable index,
      DamageMark mark,
      RowCache cache,
      List<Integer> damaged) {
    this.database = database;
    this.codecs = codecs;
    this.index = index;
    this.mark = mark;
    this.cache = cache;
    this.damaged.addAll(damaged);
  }

  /// The same as [io.trefoil.storage.Store#leaveOut].
  void leaveOut(int partition) {
    damaged.add(partition);
  }

  /// The registers of a partition are gone, and the damage with them.
  void erased(int partition) {
    damaged.remove(partition);
  }

  /// Keeps what is in the database now as a [view][ViewWrite].
  void freeze(long view) {
    views.put(view, database.db().getSnapshot());
  }

  /// Lets compactions remove what [#freeze] has kept.
  void discard(long view) {
    database.db().releaseSnapshot(views.remove(view));
  }

  /// The database can be closed only after this.
  void discardAll() {
    views.keySet().forEach(this::discard);
  }

  /// The same as [io.trefoil.storage.Store#load].
  Register load(int partition, Key key) throws IOException {
    byte[] name = RegisterKey.of(partition, key);
    long stamp = cache.stamp();
    try {
      byte[] stored = database.db().get(name);
      Register register = decode(stored);
      cache.fill(name, stored == null ? RowCache.ABSENT : stored, stamp);
      return register;
    } catch (RocksDBException | IllegalArgumentException failure) {
      if (isDamage(failure)) {
        recordDamage(partition, failure);
        throw new DamagedRegisterException(partition, key, failure);
      }
      throw unreadable(key, failure);
    }
  }

  /// The same as [io.trefoil.storage.Store#loadFromMemory].
  Optional<Register> loadFromMemory(int partition, Key key) {
    byte[] name = RegisterKey.of(partition, key);
    try {
      return cache.get(name).or(() -> probe(name)).map(this::decode);
    } catch (IllegalArgumentException _) {
      return Optional.empty(); // The load will find the damage, and may wait to record it.
    }
  }

  /// Asks RocksDB for what it knows without the disk. That is enough for nearly all new keys.
  ///
  /// In a store that is much larger than its memory, most probes fail, and the load then repeats
  /// their work. So after two failures in a row the next ones are left out. A single failure is
  /// usually a false positive of a filter.
  private Optional<byte[]> probe(byte[] name) {
    if (skippedProbes.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
      return Optional.empty();
    }
    long stamp = cache.stamp();
    Optional<byte[]> row = database.getFromMemory(name);
    boolean hasFailedBefore = hasProbeFailed.getAndSet(row.isEmpty());
    if (row.isEmpty() && hasFailedBefore) {
      skippedProbes.set(SKIPPED_PROBES);
    } else if (row.isPresent() && row.get().length > 0) {
      cache.fill(name, row.get(), stamp);
    }
    return row;
  }

  /// The same as [io.trefoil.storage.Store#scan].
  ScanPage scan(Selection selection, int maxBytes) throws IOException {
    return switch (selection) {
      case Selection.OfPartition part ->
          scan(part, registers -> ScanPage.take(registers, maxBytes));
      case Selection.InSnapshot frozen ->
          scan(
              frozen.partition(),
              new RegisterScan(database.db(), this::decode, frozen, views.get(frozen.part())),
              registers -> ScanPage.take(registers, frozen.most(), maxBytes));
      case Selection.Sizes sizes -> sum(sizes);
      case Selection.OfKeys(int partition, List<Key> keys) -> load(partition, keys, maxBytes);
      case Selection.ByKey(KeyScope.OfPartition scope, Optional<Key> after, int most) ->
          scan(
              new Selection.OfPartition(scope.partition(), after),
              registers -> ScanPage.take(registers, most, maxBytes, scope::summarize));
      case Selection.ByKey(KeyScope scope, _, int most) ->
          scanIndex(selection, rows -> ScanPage.take(rows, most, maxBytes, scope::summarize));
      case Selection.ByExpiry(_, _, int most, _) ->
          scanIndex(
              selection,
              rows -> ScanPage.take(rows, most, maxBytes, StoredRegister::withoutContent));
    };
  }

  private ScanPage load(int partition, List<Key> keys, int maxBytes) throws IOException {
    List<StoredRegister> found = new ArrayList<>();
    Iterator<Key> rest = keys.iterator();
    long bytes = 0;
    while (rest.hasNext() && (found.isEmpty() || bytes < maxBytes)) {
      Key key = rest.next();
      Register register = load(partition, key);
      if (!register.equals(Register.EMPTY)) {
        found.add(new StoredRegister(key, register));
        bytes += found.getLast().bytes();
      }
    }
    return new ScanPage(found, !rest.hasNext());
  }

  private ScanPage scan(Selection.OfPartition part, Function<RegisterScan, ScanPage> take)
      throws IOException {
    return scan(part.partition(), new RegisterScan(database.db(), this::decode, part), take);
  }

  private ScanPage scan(int partition, RegisterScan scan, Function<RegisterScan, ScanPage> take)
      throws IOException {
    try (scan) {
      ScanPage scanPage = take.apply(scan);
      scan.check();
      return scanPage;
    } catch (RocksDBException | IllegalArgumentException failure) {
      if (isDamage(failure)) {
        recordDamage(partition, failure);
        throw new DamagedRegisterException(partition, failure);
      }
      throw new IOException(
          "Partition " + partition + " cannot be read: " + failure.getMessage(), failure);
    }
  }

  private ScanPage scanIndex(Selection selection, Function<IndexScan, ScanPage> take)
      throws IOException {
    try (IndexScan scan = index.scan(selection, this)) {
      ScanPage scanPage = take.apply(scan);
      scan.check();
      return scanPage;
    } catch (DamagedPlaceException damage) {
      throw damage.cause;
    } catch (RocksDBException failure) {
      throw unreadableIndex(failure);
    }
  }

  private ScanPage sum(Selection.Sizes sizes) throws IOException {
    try {
      return new ScanPage(index.sums(sizes, views.get(sizes.view())));
    } catch (RocksDBException failure) {
      throw unreadableIndex(failure);
    }
  }

  /// A damaged index fails the store, whose repair builds a new one.
  private IOException unreadableIndex(RocksDBException failure) {
    mark.note(failure);
    return new IOException(
        "The index of the keys cannot be read: " + failure.getMessage(), failure);
  }

  /// Carries an exception through an iterator.
  private static final class DamagedPlaceException extends RuntimeException {
    private static final long serialVersionUID = 1;
    private final IOException cause;

    DamagedPlaceException(IOException cause) {
      super(cause);
      this.cause = cause;
    }
  }

  @Override
  public boolean isLeftOut(int partition) {
    return damaged.contains(partition);
  }

  @Override
  public List<Supplier<Optional<StoredRegister>>> read(List<IndexScan.Place> places) {
    List<byte[]> rows =
        places.stream().map(place -> RegisterKey.of(place.partition(), place.key())).toList();
    List<byte[]> stored;
    try (var options = new ReadOptions().setValueSizeSoftLimit(BYTES_AT_ONCE)) {
      stored = database.db().multiGetAsList(options, rows);
    } catch (RocksDBException | IllegalArgumentException _) {
      stored = Collections.nCopies(rows.size(), null);
    }
    List<Supplier<Optional<StoredRegister>>> parts = new ArrayList<>(places.size());
    for (byte[] row : stored) {
      IndexScan.Place place = places.get(parts.size());
      parts.add(() -> decodeOrRead(place, row));
    }
    return parts;
  }

  /// The binding returns null for a row that is absent, was left out, or has any error. Only a
  /// single read tells which.
  private Optional<StoredRegister> decodeOrRead(IndexScan.Place place, byte[] row) {
    try {
      return row == null
          ? readAlone(place)
          : Optional.of(new StoredRegister(place.key(), decode(row)));
    } catch (IllegalArgumentException _) {
      return readAlone(place);
    }
  }

  private Optional<StoredRegister> readAlone(IndexScan.Place place) {
    try {
      Register register = load(place.partition(), place.key());
      return register.record().map(_ -> new StoredRegister(place.key(), register));
    } catch (IOException failure) {
      throw new DamagedPlaceException(failure);
    }
  }

  /// Decodes a register; null stands for none.
  Register decode(byte[] stored) {
    return stored == null || stored == RowCache.ABSENT
        ? Register.EMPTY
        : codecs.registers().decode().apply(stored);
  }

  /// Whether only a part of the store is damaged, not all of it.
  private static boolean isDamage(Exception failure) {
    return failure instanceof IllegalArgumentException || DamageMark.isDamage(failure);
  }

  private void recordDamage(int partition, Exception failure) throws IOException {
    mark.note(failure);
    cache.clear();
    try (WriteBatch batch = new WriteBatch()) {
      batch.put(database.node(), NodeStateTable.damage(partition), NodeStateTable.reason(failure));
      database.write(batch, true);
    } catch (RocksDBException second) {
      throw new IOException("The store cannot be written: " + second.getMessage(), second);
    }
  }

  private static IOException unreadable(Key key, Exception failure) {
    return new IOException(
        "The register of key '" + key + "' cannot be read: " + failure.getMessage(), failure);
  }
}
