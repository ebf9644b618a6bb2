package io.trefoil.storage.rocks;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.table.Expiry;
import io.trefoil.core.model.table.Indexed;
import io.trefoil.core.node.RecoveredState;
import io.trefoil.storage.DataDirectory;
import io.trefoil.storage.StoreCodecs;
import io.trefoil.storage.UnusableDirectoryException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/// Reads a whole data directory, verifies all checksums, and checks the conditions that a node
/// relies on. It changes nothing: it does not count a start and does not rewrite the log.
///
/// | checked | condition |
/// | --- | --- |
/// | the log | it is as long as the part that was synced |
/// | the identity | cluster, node and run exist; votes and map can be decoded |
/// | each register | it can be decoded; accepted is not above promised and has a record |
/// | each key | it is in its partition, by the cluster map |
/// | the index | it has all keys with a value, their sizes, and when they expire; of others only deleted ones |
/// | each table | its checksums are correct |
public final class StoreCheck {

  /// Further findings are counted, but have no message.
  private static final int MAX_MESSAGES = 100;

  private final RocksDatabase database;
  private final StoreCodecs codecs;
  private final LongConsumer progress;
  private final List<String> messages = new ArrayList<>();
  private final TreeSet<Integer> damaged = new TreeSet<>();
  private Optional<RecoveredState> node = Optional.empty();
  private long findings;
  private long registers;
  private long bytes;

  /// How many rows the index should have.
  private long indexed;

  private StoreCheck(RocksDatabase database, StoreCodecs codecs, LongConsumer progress) {
    this.database = database;
    this.codecs = codecs;
    this.progress = progress;
  }

  /// The result of a check.
  ///
  /// @param node the state of the directory's node; empty if it cannot be read
  /// @param registers how many registers could be read
  /// @param bytes the size of their keys and values as stored
  /// @param damaged the partitions with a finding, and those that the node knew to be damaged
  /// @param findings the number of problems found
  /// @param messages one for each of the first hundred findings
  public record Result(
      Optional<RecoveredState> node,
      long registers,
      long bytes,
      List<Integer> damaged,
      long findings,
      List<String> messages) {}

  /// Checks a directory that no process is using.
  ///
  /// @param progress takes the number of registers read so far, repeatedly
  /// @throws UnusableDirectoryException if the directory is in use, has another format, does not
  ///   belong to a node, or cannot be opened
  public static Result of(Path path, StoreCodecs codecs, LongConsumer progress)
      throws UnusableDirectoryException {
    try (DataDirectory directory = DataDirectory.existing(path)) {
      try {
        RocksLibrary.loadWithoutCopy(directory.libraryFolder());
      } catch (IOException failure) {
        throw new UnusableDirectoryException(path, "cannot be opened", failure);
      }
      try (RocksDatabase database =
          RocksDatabase.openReadOnly(directory.databaseFolder(), directory.watermarkFile())) {
        return new StoreCheck(database, codecs, progress).run(path, directory);
      } catch (RocksDBException | IOException failure) {
        throw new UnusableDirectoryException(path, "cannot be opened", failure);
      }
    }
  }

  private Result run(Path path, DataDirectory directory) throws RocksDBException {
    if (Files.exists(directory.damageFile()) || Files.exists(directory.repairFolder())) {
      report("the store was found damaged, and is not repaired yet: the next start does that");
    }
    checkNode(path);
    checkRegisters();
    checkIndex();
    try {
      database.db().verifyChecksum();
    } catch (RocksDBException failure) {
      report("a table is damaged: " + failure.getMessage());
    }
    return new Result(node, registers, bytes, List.copyOf(damaged), findings, messages);
  }

  private void checkNode(Path path) throws RocksDBException {
    try {
      RecoveredState known = new NodeStateTable(path, database, codecs).read();
      known.damaged().forEach(this::reportKnownDamage);
      node = Optional.of(known);
    } catch (IllegalArgumentException wrong) {
      report("the node's own state is damaged: " + wrong.getMessage());
    }
  }

  private void reportKnownDamage(int partition) {
    damaged.add(partition);
    report("partition " + partition + " was found damaged before");
  }

  /// The iterator ends at a block that it cannot read, so a new one starts at the next partition.
  private void checkRegisters() {
    long partition = 0;
    while (partition <= Integer.MAX_VALUE) {
      try (ReadOptions once = new ReadOptions().setFillCache(false);
          RocksIterator each = database.db().newIterator(database.registers(), once)) {
        each.seek(start((int) partition));
        for (; each.isValid(); each.next()) {
          partition = ByteBuffer.wrap(each.key()).getInt();
          checkRow((int) partition, each.key(), each.value());
        }
        each.status();
        return;
      } catch (RocksDBException failure) {
        reportDamage((int) partition, "cannot be read completely: " + failure.getMessage());
        partition++;
      }
      if (partition > lastPartition()) {
        return;
      }
    }
  }

  private void checkRow(int partition, byte[] place, byte[] stored) {
    registers++;
    bytes += place.length + stored.length;
    progress.accept(registers);
    try {
      Key key = new Key(text(place));
      checkPlace(partition, key);
      check(partition, key, codecs.registers().decode().apply(stored));
    } catch (CharacterCodingException | IllegalArgumentException wrong) {
      reportDamage(partition, "has a register that cannot be decoded: " + wrong.getMessage());
    }
  }

  private static String text(byte[] place) throws CharacterCodingException {
    ByteBuffer key = ByteBuffer.wrap(place, Integer.BYTES, place.length - Integer.BYTES);
    return StandardCharsets.UTF_8.newDecoder().decode(key).toString();
  }

  private void checkPlace(int partition, Key key) {
    Optional<ClusterMap> map = node.flatMap(RecoveredState::map);
    int right = map.map(known -> known.partitions().of(key)).orElse(partition);
    if (partition != right) {
      reportDamage(partition, "has key '" + key + "', which belongs to partition " + right);
    }
  }

  private void check(int partition, Key key, Register register) {
    checkIndexed(partition, key, register);
    if (register.accepted().above(register.promised())) {
      reportDamage(partition, "has key '" + key + "', accepted above its promise");
    }
    if (register.record().isPresent() == register.accepted().equals(Ballot.ZERO)) {
      reportDamage(
          partition, "has key '" + key + "', whose record does not match its accepted ballot");
    }
  }

  /// Compares the index with the registers. Missing rows are found by their keys, and extra rows by
  /// counting.
  private void checkIndex() {
    long rows = 0;
    try (RocksIterator each = database.db().newIterator(database.index())) {
      for (each.seekToFirst(); each.isValid(); each.next()) {
        rows++;
      }
      each.status();
    } catch (RocksDBException failure) {
      report("the index cannot be read completely: " + failure.getMessage());
    }
    if (rows > indexed) {
      report("the index has " + (rows - indexed) + " rows without a register");
    }
  }

  private void checkIndexed(int partition, Key key, Register register) {
    Indexed expected = Indexed.of(register);
    switch (expected.listed()) {
      case YES -> requireRow(partition, key, IndexTable.keyRow(key));
      case UNTIL_CHOSEN -> indexed += hasRow(partition, IndexTable.keyRow(key)) ? 1 : 0;
      case NO -> {
        // This key should have no row in the index. If it has one, the final count of rows reveals
        // that.
      }
    }
    checkSize(key, expected);
    if (expected.expiresAtMillis() != 0) {
      requireRow(partition, key, IndexTable.expiryRow(new Expiry(expected.expiresAtMillis(), key)));
    }
  }

  /// A row from before the [IndexUpgrade] has no size, and is never counted.
  private void checkSize(Key key, Indexed expected) {
    int size =
        read(IndexTable.keyRow(key))
            .map(row -> IndexTable.sizeOf(ByteBuffer.wrap(row)))
            .orElse(Indexed.UNKNOWN_SIZE);
    if (size != Indexed.UNKNOWN_SIZE && size != expected.size()) {
      report("the index has a wrong size for key '" + key + "'");
    }
  }

  private void requireRow(int partition, Key key, byte... row) {
    if (hasRow(partition, row)) {
      indexed++;
    } else {
      report("the index lacks key '" + key + "' of partition " + partition);
    }
  }

  private boolean hasRow(int partition, byte... row) {
    return read(row).filter(found -> IndexTable.partitionOf(found) == partition).isPresent();
  }

  private Optional<byte[]> read(byte... row) {
    try {
      return Optional.ofNullable(database.db().get(database.index(), row));
    } catch (RocksDBException failure) {
      report("the index cannot be read: " + failure.getMessage());
      return Optional.empty();
    }
  }

  private int lastPartition() {
    return node.flatMap(RecoveredState::map)
        .map(known -> known.partitions().count() - 1)
        .orElse(Integer.MAX_VALUE);
  }

  private void reportDamage(int partition, String predicate) {
    damaged.add(partition);
    report("partition " + partition + " " + predicate);
  }

  private void report(String message) {
    findings++;
    if (messages.size() < MAX_MESSAGES) {
      messages.add(message);
    }
  }

  private static byte[] start(int partition) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(partition).array();
  }
}
