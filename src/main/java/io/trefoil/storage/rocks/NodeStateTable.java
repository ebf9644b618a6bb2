package io.trefoil.storage.rocks;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapWrite.CouncilVote;
import io.trefoil.core.map.protocol.MapWrite.GenesisVote;
import io.trefoil.core.map.protocol.MapWrite.Remembered;
import io.trefoil.core.map.protocol.PersistedVotes;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.node.RecoveredState;
import io.trefoil.core.register.protocol.PartitionReplica;
import io.trefoil.storage.MemoryStore;
import io.trefoil.storage.StoreCodecs;
import io.trefoil.storage.UnusableDirectoryException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;

/// The state of the node itself: identity, run number, votes, cluster map, and what is known of its
/// replicas. The identity is made when the data directory is first used, and read ever after.
///
/// The run number is raised, and durable, before the node sends its first packet. Ballots and
/// refutations of two runs differ by it.
final class NodeStateTable {

  /// The name of the seed's vote.
  static final byte[] VOTE = name("vote");

  /// The name of the council member's vote.
  static final byte[] COUNCIL_VOTE = name("council-vote");

  /// The name of the cluster map.
  static final byte[] MAP = name("map");

  /// The name of what a clean stop has saved. The next start removes it.
  static final byte[] SAVED = name("saved");

  /// The name of the number of writes.
  static final byte[] WRITES = name("writes");

  /// The name of the mark that the content is void.
  static final byte[] VOID = name("void");

  /// The name of the partition below which the [StoreRepair] that made this database is done.
  static final byte[] REPAIRED = name("repaired");

  /// The name of the partition below which the [IndexUpgrade] is done.
  static final byte[] SIZED = name("sized");

  /// The name of the bytes by which the data has shrunk, for the [SpaceReclaimer].
  static final byte[] SHRUNK = name("shrunk");

  /// The highest run number that fits into a ballot.
  static final long MAX_RUN = (1L << 24) - 1;

  /// The names of damaged partitions begin with this; four bytes of partition follow.
  static final byte[] DAMAGED = name("damaged/");

  /// The names of replicas begin with this; four bytes of partition follow.
  static final byte[] REPLICA = name("copy/");

  /// The names of what is remembered of other nodes begin with this; eight bytes of node id follow.
  private static final byte[] STORE = name("store/");

  private static final byte[] CLUSTER = name("cluster");
  private static final byte[] NODE = name("node");
  private static final byte[] RUN = name("run");

  private final Path path;
  private final RocksDatabase database;
  private final StoreCodecs codecs;

  /// The state in one directory.
  NodeStateTable(Path path, RocksDatabase database, StoreCodecs codecs) {
    this.path = path;
    this.database = database;
    this.codecs = codecs;
  }

  /// Counts this start and returns the state left by earlier ones.
  RecoveredState start(String cluster, RandomGenerator random)
      throws RocksDBException, UnusableDirectoryException {
    if (get(VOID) != null) {
      clear();
    }
    byte[] id = get(NODE);
    if (id == null) {
      return begin(cluster, random);
    }
    checkCluster(cluster);
    long run = number(get(RUN)) + 1;
    if (run > MAX_RUN) {
      throw new UnusableDirectoryException(
          path, "was started " + MAX_RUN + " times, which is the limit: empty it");
    }
    RecoveredState state = state(id, run);
    try (WriteBatch batch = new WriteBatch()) {
      batch.put(database.node(), RUN, bytes(run));
      batch.delete(database.node(), SAVED);
      if (state.log().isEmpty()) {
        new ChangeLogTable(database, codecs).abandon(batch);
      }
      database.write(batch, true);
    }
    return state;
  }

  /// Deletes everything. However much is copied afterwards, the old tables are compacted.
  private void clear() throws RocksDBException {
    database.clear();
    database.db().put(database.node(), SHRUNK, bytes(Long.MAX_VALUE / 2));
  }

  private RecoveredState state(byte[] id, long run) throws RocksDBException {
    return new RecoveredState(
        new NodeId(number(id)),
        run,
        number(database, WRITES),
        true,
        votes(),
        map(),
        replicas(),
        partitions(database, DAMAGED),
        Optional.ofNullable(get(SAVED)).map(codecs.saved().decode()),
        new ChangeLogTable(database, codecs).read());
  }

  /// Returns the state without counting a start.
  ///
  /// @throws IllegalArgumentException with a message, if a part is missing or cannot be decoded
  RecoveredState read() throws RocksDBException {
    byte[] id = get(NODE);
    byte[] run = get(RUN);
    if (get(CLUSTER) == null || !isNumber(id) || !isNumber(run)) {
      throw new IllegalArgumentException("the identity is missing or damaged");
    }
    return state(id, number(run));
  }

  private static boolean isNumber(byte[] bytes) {
    return bytes != null && bytes.length == Long.BYTES;
  }

  private RecoveredState begin(String cluster, RandomGenerator random)
      throws RocksDBException, UnusableDirectoryException {
    if (!database.isEmpty()) {
      throw new UnusableDirectoryException(
          path, "holds data but no identity: its database is damaged");
    }
    RecoveredState fresh = RecoveredState.fresh(MemoryStore.drawId(random));
    try (WriteBatch batch = new WriteBatch()) {
      batch.put(database.node(), CLUSTER, cluster.getBytes(StandardCharsets.UTF_8));
      batch.put(database.node(), NODE, bytes(fresh.id().bits()));
      batch.put(database.node(), RUN, bytes(fresh.run()));
      database.write(batch, true);
    }
    return fresh;
  }

  private void checkCluster(String cluster) throws RocksDBException, UnusableDirectoryException {
    byte[] stored = get(CLUSTER);
    if (!Arrays.equals(stored, cluster.getBytes(StandardCharsets.UTF_8))) {
      throw new UnusableDirectoryException(
          path,
          "belongs to the cluster '"
              + new String(stored, StandardCharsets.UTF_8)
              + "', but trefoil.cluster.name is '"
              + cluster
              + "'");
    }
  }

  private PersistedVotes votes() throws RocksDBException {
    byte[] genesis = get(VOTE);
    byte[] council = get(COUNCIL_VOTE);
    return new PersistedVotes(
        genesis == null ? GenesisVote.NONE : codecs.votes().decode().apply(genesis),
        council == null ? CouncilVote.NONE : codecs.councilVotes().decode().apply(council),
        stores());
  }

  private Optional<ClusterMap> map() throws RocksDBException {
    return Optional.ofNullable(get(MAP)).map(codecs.maps().decode());
  }

  /// The name under which a partition's replica is marked as damaged.
  static byte[] damage(int partition) {
    return ByteBuffer.allocate(DAMAGED.length + Integer.BYTES)
        .put(DAMAGED)
        .putInt(partition)
        .array();
  }

  /// The name of a partition's [PartitionReplica].
  static byte[] replica(int partition) {
    return ByteBuffer.allocate(REPLICA.length + Integer.BYTES)
        .put(REPLICA)
        .putInt(partition)
        .array();
  }

  /// What is stored under the name of [#damage].
  static byte[] reason(Exception failure) {
    return String.valueOf(failure.getMessage()).getBytes(StandardCharsets.UTF_8);
  }

  /// The partitions in the names that begin with [#DAMAGED] or [#REPLICA], in rising order.
  static List<Integer> partitions(RocksDatabase database, byte... prefix) throws RocksDBException {
    List<Integer> partitions = new ArrayList<>();
    each(
        database,
        prefix,
        entry -> partitions.add(ByteBuffer.wrap(entry.key()).getInt(prefix.length)));
    return partitions;
  }

  /// The name of what is remembered of a node.
  static byte[] store(NodeId node) {
    return ByteBuffer.allocate(STORE.length + Long.BYTES).put(STORE).putLong(node.bits()).array();
  }

  private List<Remembered> stores() throws RocksDBException {
    List<Remembered> stores = new ArrayList<>();
    each(database, STORE, entry -> stores.add(codecs.stores().decode().apply(entry.value())));
    return stores;
  }

  private List<PartitionReplica> replicas() throws RocksDBException {
    List<PartitionReplica> replicas = new ArrayList<>();
    each(database, REPLICA, entry -> replicas.add(codecs.replicas().decode().apply(entry.value())));
    return replicas;
  }

  private static void each(RocksDatabase database, byte[] prefix, Consumer<RocksIterator> reader)
      throws RocksDBException {
    try (RocksIterator names = database.db().newIterator(database.node())) {
      for (names.seek(prefix); begins(names, prefix); names.next()) {
        reader.accept(names);
      }
      names.status();
    }
  }

  private static boolean begins(RocksIterator names, byte[] prefix) {
    return names.isValid() && Arrays.mismatch(names.key(), prefix) == prefix.length;
  }

  private byte[] get(byte[] name) throws RocksDBException {
    return database.db().get(database.node(), name);
  }

  private static byte[] name(String ascii) {
    return ascii.getBytes(StandardCharsets.US_ASCII);
  }

  static byte[] bytes(long number) {
    return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
  }

  /// The number that is stored under a name; 0 if there is none.
  static long number(RocksDatabase database, byte... name) throws RocksDBException {
    byte[] stored = database.db().get(database.node(), name);
    return stored == null ? 0 : number(stored);
  }

  private static long number(byte[] bytes) {
    return ByteBuffer.wrap(bytes).getLong();
  }
}
