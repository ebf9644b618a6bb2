package io.trefoil.storage.rocks;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.model.table.Indexed;
import io.trefoil.core.node.Write;
import io.trefoil.core.register.protocol.PartitionReplica;
import io.trefoil.core.register.protocol.RegisterWrite;
import io.trefoil.runtime.host.WireStoreCodecs;
import io.trefoil.storage.DataDirectory;
import io.trefoil.storage.FileDamage;
import io.trefoil.storage.Samples;
import io.trefoil.storage.StoreSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.rocksdb.RocksDBException;

/// A real store with numbered keys, whose values do not compress.
final class FilledStore implements AutoCloseable {

  static final int PARTITIONS = 16;

  final Path path;
  RocksStore store;

  /// Work on the files of a closed store.
  interface FileWork {
    void on(RocksDatabase database) throws RocksDBException, IOException;
  }

  FilledStore(Path path) throws IOException {
    this.path = path;
    reopen();
    var replicas = IntStream.range(0, PARTITIONS).mapToObj(p -> PartitionReplica.entering(p, 1));
    commit(new RegisterWrite.ReplicasChanged(replicas.toList(), List.of()));
  }

  RocksStore reopen() throws IOException {
    close();
    var settings = new StoreSettings(path, "orchard", 0);
    store = RocksStore.open(settings, WireStoreCodecs.create(), new SecureRandom());
    return store;
  }

  /// Closes the store first, and leaves it closed.
  void withFiles(FileWork work) throws RocksDBException, IOException {
    close();
    try (DataDirectory directory = DataDirectory.open(path);
        RocksDatabase database = RocksDatabase.open(directory, StoreSettings.TOOL_BYTES)) {
      work.on(database);
    }
  }

  static Key key(int number) {
    return new Key("key" + number);
  }

  static Register register(int number, int bytes) {
    byte[] value = new byte[bytes];
    new Random(number).nextBytes(value);
    Ballot ballot = new Ballot(1, HybridTimestamp.ofMillis(1), Samples.NODE, 1);
    return Register.accepting(ballot, Record.of(new Version(ballot), Value.of(value)));
  }

  /// Writes the keys from `first` to before `end`.
  void put(int first, int end, int bytes) throws IOException {
    for (int n = first; n < end; n++) {
      commit(new RegisterWrite.Changed(n % PARTITIONS, key(n), indexed(n), register(n, bytes)));
    }
  }

  /// Removes the keys from `first` to before `end`.
  void remove(int first, int end) throws IOException {
    for (int n = first; n < end; n++) {
      var replica = PartitionReplica.entering(n % PARTITIONS, 1);
      commit(new RegisterWrite.Collected(replica, key(n), indexed(n)));
    }
  }

  Register load(int number) throws IOException {
    return store.load(number % PARTITIONS, key(number));
  }

  private Indexed indexed(int number) throws IOException {
    return Indexed.of(load(number));
  }

  void commit(RegisterWrite write) throws IOException {
    store.commit(List.of(new Write.OfRegister(write)), false);
  }

  /// The size of all files of the database.
  long bytes() throws IOException {
    return FileDamage.files(path, "").stream().mapToLong(file -> file.toFile().length()).sum();
  }

  @Override
  public void close() {
    if (store != null) {
      store.close();
    }
  }

  /// Rewrites all tables.
  static void compact(RocksDatabase database) throws RocksDBException {
    var _ = database.compact(new byte[0], Long.MAX_VALUE);
  }
}
