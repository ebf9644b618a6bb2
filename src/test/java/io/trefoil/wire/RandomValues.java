package io.trefoil.wire;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapBallot;
import io.trefoil.core.map.protocol.MapDelta;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapMessage.StoreProgress;
import io.trefoil.core.map.protocol.ReplicaReport;
import io.trefoil.core.map.protocol.ReplicationHealth;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.DecidedWrite;
import io.trefoil.core.model.DedupState;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.KeyLock;
import io.trefoil.core.model.Lane;
import io.trefoil.core.model.LockId;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.NodeUsage;
import io.trefoil.core.model.OperationKind;
import io.trefoil.core.model.Receipt;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.RestoreState;
import io.trefoil.core.model.Stage;
import io.trefoil.core.model.StoredOutcome;
import io.trefoil.core.model.TransactionId;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.TransactionStep;
import io.trefoil.core.ring.Partitions;
import io.trefoil.core.ring.ReplicaSet;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;

/// Random valid values of the domain, from a seed. Extreme values are more frequent than by chance.
public final class RandomValues {

  private final Random random;

  /// The same values for the same seed.
  public RandomValues(long seed) {
    this.random = new Random(seed);
  }

  /// One of these, each as likely.
  @SafeVarargs
  public final <T> T oneOf(T... values) {
    return values[random.nextInt(values.length)];
  }

  /// A number from 0 to below the bound.
  public int below(int bound) {
    return random.nextInt(bound);
  }

  boolean coin() {
    return random.nextBoolean();
  }

  <T> Optional<T> maybe(Supplier<T> value) {
    return coin() ? Optional.of(value.get()) : Optional.empty();
  }

  <T> List<T> some(int most, Supplier<T> value) {
    var values = new ArrayList<T>();
    int count = below(most + 1);
    for (int i = 0; i < count; i++) {
      values.add(value.get());
    }
    return values;
  }

  /// Any 64 bits.
  public long bits() {
    return oneOf(random.nextLong(), 0L, 1L, -1L, Long.MIN_VALUE);
  }

  /// A number that counts up from some start.
  long count(long from) {
    return oneOf(from, from + below(1_000), Long.MAX_VALUE, random.nextLong() >>> 1 | from);
  }

  int size(int from) {
    return oneOf(from, from + below(1_000), Integer.MAX_VALUE);
  }

  NodeId node() {
    return new NodeId(random.nextLong() | 1);
  }

  /// A text of so many bytes of UTF-8 at most.
  String text(int mostBytes) {
    int bytes = oneOf(0, 1, below(mostBytes + 1), mostBytes);
    var text = new StringBuilder();
    while (bytes > 0) {
      int character = oneOf((int) 'a', (int) ' ', (int) '/', 0, 0xe9, 0x20ac, 0x1f340);
      int size = Character.toString(character).getBytes(StandardCharsets.UTF_8).length;
      text.appendCodePoint(size <= bytes ? character : 'z');
      bytes -= size <= bytes ? size : 1;
    }
    return text.toString();
  }

  Key key() {
    String text = text(Key.MAX_BYTES);
    return new Key(text.isEmpty() ? "k" : text);
  }

  int partition() {
    return oneOf(0, below(4_096), Partitions.MAX_COUNT - 1);
  }

  Address address() {
    String host = oneOf("10.0.0.1", "::1", "trefoil-0.trefoil.svc", "h" + text(200));
    return new Address(host, oneOf(1, 7_400, 65_535));
  }

  HybridTimestamp time() {
    return new HybridTimestamp(bits());
  }

  /// Its draw is never 0, so it differs from [Ballot#ZERO] in more than its epoch.
  Ballot ballot() {
    return new Ballot(count(1), time(), new NodeId(bits()), bits() | 1, count(0));
  }

  Ballot ballotOrZero() {
    return coin() ? ballot() : Ballot.ZERO;
  }

  Version version() {
    return new Version(ballot());
  }

  Value value(int mostBytes) {
    var bytes = new byte[oneOf(0, 1, below(mostBytes + 1), mostBytes)];
    random.nextBytes(bytes);
    return new Value(bytes, oneOf(Value.OCTETS, "text/plain; charset=utf-8", "", text(300)));
  }

  Record record() {
    return new Record(
        version(),
        maybe(() -> value(300)),
        oneOf(0L, count(1)),
        maybe(this::version),
        below(4) == 0 ? Optional.of(lock()) : Optional.empty());
  }

  private Record plainRecord() {
    return new Record(version(), maybe(() -> value(20)), oneOf(0L, count(1)));
  }

  TransactionId transactionId() {
    return new TransactionId(millis(0), node(), bits());
  }

  private KeyLock lock() {
    return new KeyLock(
        transactionId(),
        version(),
        maybe(() -> new LockId(key(), version())),
        some(1, () -> write(key())),
        maybe(this::stage));
  }

  private Stage stage() {
    return new Stage(
        key(),
        millis(0),
        some(2, this::key),
        maybe(this::plainRecord),
        some(1, () -> outcome(Ballot.ZERO)),
        coin());
  }

  private DecidedWrite write(Key key) {
    return new DecidedWrite(
        new LockId(key, version()), maybe(this::plainRecord), some(1, () -> outcome(Ballot.ZERO)));
  }

  private TransactionStep step(Key key) {
    var lock = new LockId(key, version());
    return switch (below(6)) {
      case 0 ->
          new TransactionStep.Lock(key, transactionId(), maybe(() -> lock), some(2, this::bits));
      case 1 -> new TransactionStep.Commit(lock, List.of(write(key())));
      case 2 -> new TransactionStep.Release(write(key));
      case 3 ->
          new TransactionStep.Offer(
              key, transactionId(), new Version(ballotOrZero()), coin(), stage());
      case 4 -> new TransactionStep.Pin(key, transactionId(), millis(0));
      default -> new TransactionStep.Abort(lock);
    };
  }

  /// A time or a duration in milliseconds.
  long millis(long from) {
    return oneOf(from, from + below(1_000), HybridTimestamp.LAST_MILLIS);
  }

  /// A dedup state that can lie beside a record accepted under this ballot.
  DedupState dedupState(Ballot accepted) {
    List<Receipt> receipts = some(3, () -> receipt(accepted));
    return oneOf(
        DedupState.EMPTY,
        new DedupState(receipts, millis(0), some(3, () -> outcome(accepted)), millis(0)));
  }

  private Receipt receipt(Ballot accepted) {
    List<ChangeResult> results = some(3, () -> result(accepted));
    List<OperationKind> kinds = results.stream().map(_ -> oneOf(OperationKind.values())).toList();
    return new Receipt(node(), oneOf(Lane.values()), bits(), millis(0), results, kinds);
  }

  StoredOutcome outcome(Ballot near) {
    ChangeResult result =
        below(4) == 0
            ? new ChangeResult.Transacted(
                List.of(result(near), new ChangeResult.Read(maybe(this::plainRecord))))
            : result(near);
    return new StoredOutcome(bits() | 1, size(0), bits(), millis(1), result);
  }

  /// Its version is often of the term of this ballot, which has a shorter form.
  ChangeResult result(Ballot near) {
    Version version =
        near.equals(Ballot.ZERO) || coin() ? version() : new Version(near.withStep(count(0)));
    return switch (below(4)) {
      case 0 -> new ChangeResult.Written(version, maybe(() -> value(20)));
      case 1 -> new ChangeResult.Refused(maybe(() -> version));
      case 2 -> new ChangeResult.Kept(value(20));
      default -> new ChangeResult.Invalid(oneOf(ChangeResult.Cause.values()));
    };
  }

  private Condition condition() {
    return switch (below(4)) {
      case 0 -> new Condition.Always();
      case 1 -> new Condition.Absent();
      case 2 -> new Condition.Present();
      default -> {
        List<Version> versions = new ArrayList<>(some(3, this::madeUp));
        versions.add(madeUp());
        yield new Condition.VersionIn(versions);
      }
    };
  }

  /// A version as a client may write it into If-Match.
  private Version madeUp() {
    return new Version(new Ballot(bits(), time(), new NodeId(bits()), bits(), bits()));
  }

  Request change(Key key) {
    Operation change =
        switch (below(7)) {
          case 5, 6 -> step(key);
          case 0 -> new Operation.Put(key, value(300), condition());
          case 1 -> new Operation.Delete(key, condition());
          case 2 -> new Operation.Expire(key, condition());
          case 3 -> new Operation.Call(key, value(300).bytes(), condition());
          default -> new Operation.Add(key, bits(), size(0), condition(), bits(), bits());
        };
    return new Request(change, Request.Ack.QUORUM, bits(), size(0), millis(0), size(1), bits() < 0)
        .asRestore(bits() < 0);
  }

  MapBallot mapBallot() {
    return oneOf(MapBallot.ZERO, new MapBallot(count(1), node()));
  }

  ReplicaReport progress() {
    return new ReplicaReport(
        count(0),
        partitions(),
        partitions(),
        partitions(),
        partitions(),
        partitions(),
        count(0),
        count(0));
  }

  /// How far a store has come.
  StoreProgress store() {
    return new StoreProgress(bits(), count(0), count(0), count(0));
  }

  /// A partition, or -1.
  int partitionOrNone() {
    return oneOf(-1, 0, 1 + below((1 << 20) - 1));
  }

  /// What some nodes keep.
  List<NodeUsage> nodeUsages() {
    return some(9, () -> new NodeUsage(node(), count(0), count(0)));
  }

  /// Some nodes.
  List<NodeId> nodes() {
    return some(5, this::node);
  }

  ReplicationHealth summary() {
    return new ReplicationHealth(
        count(0), size(0), size(0), size(0), size(0), size(0), size(0), size(0));
  }

  /// Partitions in rising order, in runs or scattered.
  List<Integer> partitions() {
    int oneIn = oneOf(1, 2, 50);
    var taken = new ArrayList<Integer>();
    for (int partition = oneOf(0, 1, 1_000); taken.size() < 40 && below(100) > 0; partition++) {
      if (below(oneIn) == 0) {
        taken.add(partition);
      }
    }
    return taken;
  }

  MapMember member() {
    return new MapMember(
        node(),
        text(255),
        text(255),
        text(255),
        size(1),
        address(),
        oneOf(MemberStatus.values()),
        random.nextBoolean());
  }

  /// A sound map: most partitions alike, some moving, some with fewer voters.
  public ClusterMap map() {
    List<MapMember> members = new ArrayList<>(some(9, this::member));
    members.add(member());
    members.sort(Comparator.comparing(MapMember::id));
    List<NodeId> ids = members.stream().map(MapMember::id).toList();
    long epoch = count(1);
    var partitions = new Partitions(1 << below(8));
    var sets = new ArrayList<ReplicaSet>();
    for (int i = 0; i < partitions.count(); i++) {
      sets.add(replicaSet(ids, oneOf(epoch, 1L)));
    }
    return new ClusterMap(
        bits(),
        epoch,
        partitions,
        1 + below(16),
        size(1),
        members,
        voters(ids, 5),
        sets,
        oneOf(0L, epoch),
        clusterVersion(),
        oneOf(
            RestoreState.NONE, RestoreState.CLOSED, RestoreState.CLOSED.opened(bits(), descent())),
        some(3, this::member));
  }

  List<String> descent() {
    String id = "%016x".formatted(bits());
    return oneOf(List.of(), List.of("20270104T091702.140Z-" + id, id));
  }

  /// A cluster version that this build supports.
  public int clusterVersion() {
    return oneOf(ClusterVersion.OLDEST_STORED, ClusterVersion.OLDEST, ClusterVersion.NEWEST);
  }

  /// What leads from one map to another.
  public MapDelta delta() {
    ClusterMap map = map();
    List<NodeId> ids = map.members().stream().map(MapMember::id).toList();
    long base = 1L + below(1_000);
    long epoch = base + 1 + below(1_000);
    var changed = new TreeMap<Integer, ReplicaSet>();
    for (int i = below(8); i > 0; i--) {
      ReplicaSet set = replicaSet(ids, epoch);
      changed.put(below(1_000), set.epoch() > base ? set : set.moving(epoch, set.target()));
    }
    return new MapDelta(
        bits(),
        base,
        epoch,
        oneOf(3, 5),
        map.members(),
        map.council(),
        changed,
        oneOf(0L, base),
        map.version(),
        map.restoreState(),
        map.decommissioned());
  }

  private ReplicaSet replicaSet(List<NodeId> ids, long epoch) {
    List<NodeId> old = voters(ids, oneOf(3, 3, 3, 3, 2));
    var stable = ReplicaSet.of(oneOf(epoch, 1L), old);
    return switch (below(10)) {
      case 0 -> stable.moving(epoch, voters(ids, 3));
      case 1 -> stable.forced(epoch, old.subList(0, 1), voters(ids, 3), voters(ids, 3));
      case 2 -> stable.moving(1, voters(ids, 3)).moved(epoch);
      default -> stable;
    };
  }

  private List<NodeId> voters(List<NodeId> ids, int most) {
    var shuffled = new ArrayList<>(ids);
    Collections.shuffle(shuffled, random);
    return List.copyOf(shuffled.subList(0, Math.min(most, shuffled.size())));
  }

  /// A register, with or without a record.
  public Register register() {
    Ballot accepted = ballotOrZero();
    return maybe(this::record)
        .map(record -> Register.accepting(accepted, record, dedupState(accepted)))
        .orElse(Register.EMPTY)
        .promising(ballotOrZero().max(accepted));
  }
}
