package io.trefoil.core.stabilization;

import io.trefoil.core.MachineNetwork;
import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.protocol.ReplicaReport;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.model.table.RegisterTable;
import io.trefoil.core.model.table.ScanPage;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.pacing.Pacer;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.LocalReplicas;
import io.trefoil.core.register.protocol.PartitionReplica;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.core.stabilization.protocol.CopyPolicy;
import io.trefoil.core.stabilization.protocol.StabilizationAlarm;
import io.trefoil.core.stabilization.protocol.StabilizationMessage;
import io.trefoil.core.stabilization.protocol.StabilizationSettings;
import io.trefoil.simulation.hardware.LinkQuality;
import io.trefoil.simulation.world.Host;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Stabilizers with disks in memory and links between them.
public final class StabilizationNetwork
    extends MachineNetwork<StabilizationMessage, StabilizationAlarm, Void, Stabilizer> {

  private static final LinkQuality GOOD =
      LinkQuality.GOOD.taking(Duration.ofNanos(200_000), Duration.ofMillis(1));

  /// All packets that were ever sent, lost ones too.
  public final List<Packet<StabilizationMessage>> sent = new ArrayList<>();

  long copyBytesPerSecond = CopyPolicy.DEFAULT.bytesPerSecond();
  boolean limitsIdleNodes = true;
  int sharePercent = 50;
  Duration scrubEvery = Duration.ofHours(1);
  int sessions = CopyPolicy.DEFAULT.sessions();
  int pageBytes = 1 << 10;
  Set<Rule> rules = Rule.ALL;
  private final List<Site> sites = new ArrayList<>();

  public StabilizationNetwork(long seed, int nodes) {
    super(seed, nodes, GOOD);
    for (int node = 1; node <= nodes; node++) {
      sites.add(new Site(node));
    }
  }

  static NodeId id(int node) {
    return new NodeId(node);
  }

  public static List<NodeId> ids(int... nodes) {
    return Arrays.stream(nodes).mapToObj(StabilizationNetwork::id).toList();
  }

  /// A value written under the nth ballot of an epoch.
  public static Register value(long epoch, long draw, int bytes) {
    Ballot ballot = new Ballot(epoch, HybridTimestamp.ofMillis(draw), id(1), draw);
    return Register.accepting(ballot, Record.of(new Version(ballot), Value.of(new byte[bytes])));
  }

  public static Register tombstone(long epoch, long draw) {
    Ballot ballot = new Ballot(epoch, HybridTimestamp.ofMillis(draw), id(1), draw);
    return Register.accepting(ballot, Record.tombstone(new Version(ballot)));
  }

  public Site site(int node) {
    return sites.get(node - 1);
  }

  /// All nodes learn the voters of all partitions.
  public void map(ReplicaSet... sets) {
    sites.forEach(site -> site.learn(sets));
  }

  /// Makes all links lose, double and reorder packets.
  public void disturb(double loss) {
    links().set(new LinkQuality(loss, 0.2, GOOD.least(), Duration.ofMillis(100), 0));
  }

  void repair() {
    links().set(GOOD);
  }

  private static Address address(long node) {
    return new Address("node" + node, 1);
  }

  /// One node: its disk outlives its process.
  public final class Site extends Host implements ClusterDirectory, LocalReplicas {
    final Map<Integer, NavigableMap<Key, Register>> disk = new TreeMap<>();
    final Map<Integer, Ballot> floors = new TreeMap<>();
    final Set<Integer> pending = new TreeSet<>();

    /// By partition: since when a key is pending that a comparison clears.
    final Map<Integer, Long> pendingNanos = new TreeMap<>();

    final Map<Integer, Set<Key>> suspects = new TreeMap<>();
    final Set<Integer> overflowed = new TreeSet<>();

    /// By partition: an overflow ends only by comparisons that began at this time or later.
    final Map<Integer, Long> overflowedNanos = new LinkedHashMap<>();

    final Set<Integer> copying = new TreeSet<>();

    /// Partitions in which a page has a key that cannot be installed now.
    final Set<Integer> stalled = new TreeSet<>();

    final Set<Integer> unreadable = new TreeSet<>();
    public final SortedSet<Integer> damaged = new TreeSet<>();
    final Map<Integer, Long> equal = new TreeMap<>();
    final Map<Integer, Long> counted = new TreeMap<>();
    final List<Integer> dropped = new ArrayList<>();
    public boolean mayVote = true;
    boolean hasClients;
    private Pacer pacer;
    int scans;
    private int openWrites;
    private final List<WriteListener> listeners = new ArrayList<>();
    private List<ReplicaSet> view = List.of();

    Site(int number) {
      super(StabilizationNetwork.id(number), StabilizationNetwork.address(number));
    }

    public void put(int partition, String key, Register register) {
      beginPut(partition, key, register).run();
    }

    /// Begins a write, and returns what makes it durable.
    Runnable beginPut(int partition, String text, Register register) {
      Key key = new Key(text);
      Register before = held(partition).getOrDefault(key, Register.EMPTY);
      listeners.forEach(listener -> listener.writeBegan(partition, key, before, register));
      openWrites++;
      return () -> {
        openWrites--;
        disk.computeIfAbsent(partition, _ -> new TreeMap<>()).put(key, register);
        listeners.forEach(listener -> listener.writeEnded(partition));
      };
    }

    @Override
    public void listen(WriteListener listener) {
      listeners.add(listener);
    }

    @Override
    public OptionalLong pendingSinceNanos(int partition) {
      return Stream.ofNullable(pendingNanos.get(partition)).mapToLong(Long::longValue).min();
    }

    @Override
    public Set<Key> suspects(int partition) {
      return suspects.computeIfAbsent(partition, _ -> new TreeSet<>());
    }

    @Override
    public void suspect(int partition, List<Key> keys, long nanos) {
      suspects(partition).addAll(keys);
    }

    @Override
    public boolean isPendingSince(Key key, long nanos) {
      return false;
    }

    NavigableMap<Key, Register> held(int partition) {
      return disk.getOrDefault(partition, new TreeMap<>());
    }

    void learn(ReplicaSet... sets) {
      view = List.of(sets);
      tell(new Notice.MapAdopted(1));
    }

    @Override
    protected Stabilizer boot() {
      var policy =
          new CopyPolicy(copyBytesPerSecond, limitsIdleNodes, sharePercent, scrubEvery, sessions);
      var settings = new StabilizationSettings(runs, policy, pageBytes, rules);
      pacer = new Pacer(sharePercent, copyBytesPerSecond);
      return new Stabilizer(id, this, this, pacer, settings);
    }

    @Override
    public void crash() {
      super.crash();
      listeners.clear();
      copying.clear();
      pending.clear();
    }

    @Override
    public boolean isFull(NodeId node) {
      return false;
    }

    /// The council allows this node to erase its replicas of these partitions.
    void allowToDrop(List<Integer> partitions) {
      machine.orElseThrow().drop(partitions, now(), this::perform);
    }

    ReplicaReport progress() {
      return machine.orElseThrow().progress(1);
    }

    boolean isFullyReplicated(int partition) {
      return machine.orElseThrow().isFullyReplicated(partition);
    }

    boolean isComplete(int partition) {
      return machine.orElseThrow().isComplete(partition);
    }

    @Override
    protected void send(Packet<StabilizationMessage> packet) {
      sent.add(packet);
      super.send(packet);
    }

    @Override
    protected Input<StabilizationMessage, StabilizationAlarm> read(
        Effect.Scan<StabilizationMessage, StabilizationAlarm, Void> scan) {
      int partition = ((Selection.InPartition) scan.selection()).partition();
      scans++;
      if (openWrites > 0) {
        // A scan waits for earlier writes, and these never end. Nobody waits for this request id.
        return new Input.Persisted<>(0);
      }
      if (unreadable.contains(partition)) {
        return new Input.Unreadable<>(scan.requestId(), partition);
      }
      var rows = new RegisterTable();
      held(partition).forEach((key, register) -> rows.put(partition, key, register));
      ScanPage page = rows.page(scan.selection(), Set.of(), scan.maxBytes());
      return new Input.Scanned<>(scan.requestId(), page);
    }

    @Override
    public void copying(int partition, boolean isCopying) {
      if (isCopying ? !copying.add(partition) : !copying.remove(partition)) {
        throw new AssertionError("copying of " + partition + " begins and ends once");
      }
    }

    @Override
    public void install(int partition, List<StoredRegister> entries, Ballot floor, long requestId) {
      if (!copying.contains(partition)) {
        throw new AssertionError("installed while nothing is copied");
      }
      if (stalled.contains(partition)) {
        return;
      }
      onDisk(
          () -> {
            floors.merge(
                partition,
                floor,
                (ours, theirs) -> new PartitionReplica(partition, 1, ours).raised(theirs).floor());
            for (StoredRegister entry : entries) {
              Register theirs = entry.register();
              Register mine = held(partition).getOrDefault(entry.key(), Register.EMPTY);
              Register newer = theirs.accepted().above(mine.accepted()) ? theirs : mine;
              Ballot promised = mine.promised().max(theirs.promised());
              if (!newer.promising(promised).equals(mine)) {
                put(partition, entry.key().text(), newer.promising(promised));
              }
            }
            take(new Input.Persisted<>(requestId));
          });
    }

    @Override
    public void read(int partition, List<StoredRegister> registers) {
      // The registers look after what was left behind.
    }

    @Override
    public void counted(int partition, long keys, long bytes) {
      counted.put(partition, keys);
    }

    @Override
    public long keys() {
      return counted.values().stream().mapToLong(Long::longValue).sum();
    }

    @Override
    public long bytes() {
      return 0;
    }

    @Override
    public long keys(int partition) {
      return held(partition).size();
    }

    @Override
    public long bytes(int partition) {
      return held(partition).entrySet().stream()
          .mapToLong(row -> new StoredRegister(row.getKey(), row.getValue()).bytes())
          .sum();
    }

    @Override
    public BitSet overdue() {
      BitSet overdue = new BitSet();
      pending.forEach(overdue::set);
      return overdue;
    }

    @Override
    public void foundEqual(int partition, long untilNanos) {
      equal.put(partition, untilNanos);
      pendingNanos.computeIfPresent(partition, (_, since) -> since <= untilNanos ? null : since);
      if (overflowedNanos.getOrDefault(partition, Long.MIN_VALUE) <= untilNanos) {
        overflowed.remove(partition);
      }
    }

    @Override
    public boolean damage(int partition) {
      return damaged.add(partition);
    }

    @Override
    public boolean isDamaged(int partition) {
      return damaged.contains(partition);
    }

    @Override
    public SortedSet<Integer> damaged() {
      return damaged;
    }

    @Override
    public void take(Input<StabilizationMessage, StabilizationAlarm> input) {
      if (hasClients && machine.isPresent()) {
        pacer.clientServed(now());
      }
      super.take(input);
    }

    @Override
    public BitSet toCompare() {
      BitSet partitions = new BitSet();
      overflowed.forEach(partitions::set);
      return partitions;
    }

    @Override
    public BitSet held() {
      BitSet held = new BitSet();
      disk.keySet().forEach(held::set);
      return held;
    }

    @Override
    public void drop(int partition, long requestId) {
      dropped.add(partition);
      onDisk(() -> take(new Input.Persisted<>(requestId)));
      disk.remove(partition);
      listeners.forEach(listener -> listener.erased(partition));
    }

    @Override
    public Ballot floor(int partition) {
      return floors.getOrDefault(partition, Ballot.ZERO);
    }

    @Override
    public int version() {
      return ClusterVersion.NEWEST;
    }

    @Override
    public int partitions() {
      return view.size();
    }

    @Override
    public boolean mayCoordinate() {
      return true;
    }

    @Override
    public boolean mayVote(Now now) {
      return mayVote;
    }

    @Override
    public int partitionOf(Key key) {
      throw new AssertionError("stabilization goes by partitions");
    }

    @Override
    public Optional<ReplicaSet> replicaSet(int partition) {
      return partition < view.size() ? Optional.of(view.get(partition)) : Optional.empty();
    }

    @Override
    public Peer peer(NodeId node) {
      return new Peer(node, StabilizationNetwork.address(node.bits()));
    }

    @Override
    public boolean isReachable(NodeId node) {
      return site((int) node.bits()).machine.isPresent();
    }
  }
}
