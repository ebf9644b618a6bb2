package io.trefoil.core.register;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.memory.TestPools;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.table.KeyScope;
import io.trefoil.core.model.table.RegisterTable;
import io.trefoil.core.model.table.ScanPage;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.Source;
import io.trefoil.core.pacing.Pacer;
import io.trefoil.core.register.protocol.AdmissionSettings;
import io.trefoil.core.register.protocol.PartitionReplica;
import io.trefoil.core.register.protocol.RegisterAlarm;
import io.trefoil.core.register.protocol.RegisterMemory;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.core.register.protocol.RegisterSettings;
import io.trefoil.core.register.protocol.RegisterWrite;
import io.trefoil.core.ring.ReplicaSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Register machines with one partition and without links. Writes are durable at once.
final class RegisterNetwork extends PulsedNetwork {

  /// How long a write to any disk takes.
  long syncMillis;

  /// The share of background work on nodes that start from now on.
  int sharePercent = 50;

  /// The version of the cluster.
  int version = ClusterVersion.NEWEST;

  /// How far the nodes believe that they are apart.
  int distanceMillis;

  /// Whether all disks count as full.
  boolean areDisksFull;

  /// The admission of nodes that start from now on. By default no operation of a script waits.
  AdmissionSettings admission = AdmissionSettings.fixed(10_000, 100);

  /// The memory of nodes that start from now on.
  Supplier<RegisterMemory> memory;

  final ToyInterpreter interpreter = new ToyInterpreter();

  private final Set<Rule> rules;
  private final List<Site> sites = new ArrayList<>();
  private final Set<NodeId> unreachable = new LinkedHashSet<>();
  private long numbers;

  /// Nodes from 0 on, all of which run; the first three vote.
  RegisterNetwork(int nodes, Set<Rule> rules) {
    this(nodes, rules, 128 << 20);
  }

  /// The same with other memory for the registers of a node.
  RegisterNetwork(int nodes, Set<Rule> rules, long memoryBytes) {
    this(nodes, rules, () -> RegisterMemory.of(TestPools.ofHeap(4 * memoryBytes)));
  }

  RegisterNetwork(int nodes, Set<Rule> rules, Supplier<RegisterMemory> memory) {
    super(1);
    this.memory = memory;
    this.rules = rules;
    for (int node = 0; node < nodes; node++) {
      sites.add(new Site(node));
    }
    sites.forEach(Site::start);
  }

  static NodeId id(int node) {
    return new NodeId(node + 1L);
  }

  /// The node that sent a packet.
  static int from(Packet<RegisterMessage> packet) {
    return (int) packet.from().id().bits() - 1;
  }

  /// The node that a packet is for.
  static int to(Packet<RegisterMessage> packet) {
    return (int) packet.to().id().bits() - 1;
  }

  Site site(int node) {
    return sites.get(node);
  }

  RegisterMachine machine(int node) {
    return site(node).machine.orElseThrow();
  }

  /// The others take a node for dead.
  void hide(int node) {
    unreachable.add(id(node));
  }

  /// The others take it for alive again.
  void show(int node) {
    unreachable.remove(id(node));
  }

  /// A client asks at a node.
  long ask(int node, Operation operation) {
    return ask(node, Request.of(operation));
  }

  long ask(int node, Request request) {
    return ask(node, request, Source.HOST);
  }

  long ask(int node, Request request, Source source) {
    site(node).take(new Input.Asked<>(++numbers, request, source));
    return numbers;
  }

  /// A client asks for a change, and its node proposes that itself: for a moment it takes all
  /// others for dead. So it begins with a prepare to all voters.
  long propose(int node, Request request) {
    Set<NodeId> before = Set.copyOf(unreachable);
    sites.forEach(site -> unreachable.add(site.id));
    long number = ask(node, request);
    unreachable.retainAll(before);
    return number;
  }

  long propose(int node, Operation operation) {
    return propose(node, Request.of(operation));
  }

  /// Delivers the packets that match, and those that follow from them.
  void deliver(Predicate<Packet<RegisterMessage>> which) {
    Optional<Packet<RegisterMessage>> next = packets.stream().filter(which).findFirst();
    while (next.isPresent()) {
      packets.remove(next.get());
      deliver(next.get());
      next = packets.stream().filter(which).findFirst();
    }
  }

  /// Lets time pass while only packets that match arrive. All others are lost.
  void run(long millis, Predicate<Packet<RegisterMessage>> which) {
    for (long passed = 0; passed < millis; passed += 5) {
      deliver(which);
      packets.clear();
      pass(5);
    }
  }

  /// One node, its disk, and what it knows of the others.
  final class Site extends PulsedHost implements SinglePartition {
    private final RegisterTable disk = new RegisterTable();
    private final Map<Integer, PartitionReplica> replicas = new LinkedHashMap<>();
    private ReplicaSet voters = ReplicaSet.of(1, List.of(id(0), id(1), id(2)));

    /// Whether the council has found its disk up to date.
    boolean mayCoordinate = true;

    /// Whether its disk fails to read single registers.
    boolean isUnreadable;

    /// Whether no read of a single register ends.
    boolean readsHang;

    HybridClock clock;

    private Site(int node) {
      super(RegisterNetwork.id(node), new Address("node" + node, 1));
    }

    @Override
    public int version() {
      return version;
    }

    @Override
    public int distanceMillis() {
      return distanceMillis;
    }

    @Override
    protected RegisterMachine boot() {
      RegisterSettings settings =
          new RegisterSettings(
              admission,
              RegisterSettings.DEFAULT_COLLECT_AFTER,
              RegisterSettings.DEFAULT_IDEMPOTENCY,
              memory.get(),
              List.copyOf(replicas.values()),
              interpreter,
              rules);
      clock = new HybridClock(id, runs);
      return new RegisterMachine(
          id, this, clock, freezes, random.split(), new Pacer(sharePercent, 1), settings);
    }

    @Override
    public boolean mayCoordinate() {
      return mayCoordinate;
    }

    /// Learns of other voters.
    void adopt(ReplicaSet set) {
      voters = set;
      tell(new Notice.MapAdopted(set.epoch()));
    }

    /// Copies a register from another voter.
    void install(Key key, Register register) {
      var stored = List.of(new StoredRegister(key, register));
      ask(machine -> machine.install(0, stored, Ballot.ZERO, 1));
    }

    /// Another machine of the node asks for something.
    void ask(Consumer<RegisterMachine> what) {
      List<Effect<RegisterMessage, RegisterAlarm, RegisterWrite>> effects = new ArrayList<>();
      machine.orElseThrow().begin(now(), effects::add);
      what.accept(machine.orElseThrow());
      performAll(effects);
    }

    /// Whether a listing over all partitions finds a key here.
    boolean isListed(Key key) {
      var all = new Selection.ByKey(new KeyScope.WithPrefix(""), Optional.empty(), 100);
      return disk.page(all, Set.of(), 1 << 20).registers().stream()
          .anyMatch(stored -> stored.key().equals(key));
    }

    /// Puts a register on the disk that belongs to no replica there.
    void leave(Key key, Register register) {
      disk.put(0, key, register);
    }

    /// Copies a key from another voter.
    void copy(Key key, Site from) {
      var stored = new StoredRegister(key, from.register(key).copiedIn(voters.epoch()));
      List<Effect<RegisterMessage, RegisterAlarm, RegisterWrite>> effects = new ArrayList<>();
      machine.orElseThrow().begin(now(), effects::add);
      machine.orElseThrow().install(0, List.of(stored), Ballot.ZERO, 1);
      performAll(effects);
    }

    /// The bytes of the values that wait for the disk.
    long waitingBytes() {
      return unwritten().stream()
          .filter(RegisterWrite.Changed.class::isInstance)
          .map(RegisterWrite.Changed.class::cast)
          .mapToLong(write -> write.register().record().map(Record::valueBytes).orElse(0))
          .sum();
    }

    /// The keys on its disk.
    List<Key> keys() {
      return List.copyOf(disk.partition(0).keySet());
    }

    Register register(Key key) {
      return disk.get(0, key);
    }

    @Override
    protected void perform(Effect<RegisterMessage, RegisterAlarm, RegisterWrite> effect) {
      if (readsHang && effect instanceof Effect.Fetch) {
        return;
      }
      super.perform(effect);
      if (isWriting() && !diskHangs) {
        skip(syncMillis);
        sync();
      }
    }

    @Override
    protected void written(RegisterWrite write) {
      switch (write) {
        case RegisterWrite.Changed(_, Key key, _, Register register, _) ->
            disk.put(0, key, register);
        case RegisterWrite.Collected(PartitionReplica replica, Key key, _) -> {
          disk.remove(0, key);
          replicas.put(replica.partition(), replica);
        }
        case RegisterWrite.Page(var all) -> all.forEach(this::written);
        case RegisterWrite.Unlisted(_, Key key) -> disk.unlist(key);
        case RegisterWrite.SetAside _ -> {}
        case RegisterWrite.ReplicasChanged(var kept, var erased) -> {
          if (!erased.isEmpty()) {
            disk.erase(0);
          }
          kept.forEach(replica -> replicas.put(replica.partition(), replica));
        }
      }
    }

    @Override
    protected Input<RegisterMessage, RegisterAlarm> read(
        Effect.Fetch<RegisterMessage, RegisterAlarm, RegisterWrite> fetch) {
      return isUnreadable
          ? new Input.Unreadable<>(fetch.requestId(), 0)
          : new Input.Fetched<>(fetch.requestId(), register(fetch.key()));
    }

    @Override
    protected Input<RegisterMessage, RegisterAlarm> read(
        Effect.Scan<RegisterMessage, RegisterAlarm, RegisterWrite> scan) {
      ScanPage page = disk.page(scan.selection(), Collections.emptySet(), scan.maxBytes());
      return new Input.Scanned<>(scan.requestId(), page);
    }

    @Override
    public ReplicaSet voters() {
      return voters;
    }

    @Override
    public Site host(NodeId node) {
      return site((int) node.bits() - 1);
    }

    @Override
    public boolean isReachable(NodeId node) {
      return !unreachable.contains(node);
    }

    @Override
    public boolean isFull(NodeId node) {
      return areDisksFull;
    }
  }
}
