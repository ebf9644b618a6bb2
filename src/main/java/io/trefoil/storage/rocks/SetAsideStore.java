package io.trefoil.storage.rocks;

import io.trefoil.core.model.HiddenKeys;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.KeyLock;
import io.trefoil.core.model.LockId;
import io.trefoil.core.model.Record;
import io.trefoil.storage.StoreCodecs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/// Reads the values of a store in `set-aside/`. It changes nothing, and its node may be running.
public final class SetAsideStore {

  private final RocksDatabase database;
  private final StoreCodecs codecs;

  /// The writes of committed transactions, which their keys may not have got yet.
  private final Map<LockId, Record> decided = new HashMap<>();

  /// The staged locks in this store, by key.
  private final Map<Key, KeyLock> staged = new HashMap<>();

  private SetAsideStore(RocksDatabase database, StoreCodecs codecs) {
    this.database = database;
    this.codecs = codecs;
  }

  /// Passes on the last record of each key that is not hidden, in the order of the partitions.
  ///
  /// @throws IOException with a message, if the folder is no such store, or is damaged
  public static void read(Path folder, StoreCodecs codecs, BiConsumer<Key, Record> reader)
      throws IOException {
    if (Files.notExists(folder.resolve(RocksDatabase.CURRENT))) {
      throw new IOException(
          folder
              + " is not a store. Name a numbered folder in the data directory's set-aside, such as set-aside/1.");
    }
    RocksLibrary.loadWithoutCopy(folder.resolve("../../native"));
    try (RocksDatabase database = RocksDatabase.openReadOnly(folder, folder.resolve("synced"))) {
      var store = new SetAsideStore(database, codecs);
      store.forEach(store::noteLock);
      store.forEach((key, record) -> reader.accept(key, store.committed(key, record)));
    } catch (RocksDBException | IllegalArgumentException failure) {
      throw new IOException(folder + " cannot be read: " + failure.getMessage(), failure);
    }
  }

  private void noteLock(Key key, Record record) {
    record.lock().filter(lock -> lock.stage().isPresent()).ifPresent(lock -> staged.put(key, lock));
    record.lock().stream()
        .flatMap(lock -> lock.decision().stream())
        .forEach(write -> write.record().ifPresent(next -> decided.put(write.lock(), next)));
  }

  /// The record, or its transaction's write if this store alone shows the commit. It cannot if a
  /// lock that decides is in a partition of other nodes.
  private Record committed(Key key, Record record) {
    KeyLock own = staged.get(key);
    if (own != null && own.isCommitted(each -> Optional.ofNullable(staged.get(each)))) {
      return own.stagedWrite().orElse(record);
    }
    return record.lock().map(lock -> decided.get(new LockId(key, lock.version()))).orElse(record);
  }

  private void forEach(BiConsumer<Key, Record> reader) throws RocksDBException {
    try (ReadOptions once = new ReadOptions().setFillCache(false);
        RocksIterator rows = database.db().newIterator(database.registers(), once)) {
      for (rows.seekToFirst(); rows.isValid(); rows.next()) {
        Key key = RegisterKey.at(rows.key());
        if (!HiddenKeys.contains(key)) {
          codecs
              .registers()
              .decode()
              .apply(rows.value())
              .record()
              .ifPresent(record -> reader.accept(key, record));
        }
      }
      rows.status();
    }
  }
}
