package io.trefoil.core.map;

import io.trefoil.core.MachineNetwork;
import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.GenesisSettings;
import io.trefoil.core.map.protocol.Growth;
import io.trefoil.core.map.protocol.Liveness;
import io.trefoil.core.map.protocol.Liveness.Presence;
import io.trefoil.core.map.protocol.MapAlarm;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapMessage;
import io.trefoil.core.map.protocol.MapMessage.StoreProgress;
import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.map.protocol.MapWrite;
import io.trefoil.core.map.protocol.MapWrite.Adopted;
import io.trefoil.core.map.protocol.MapWrite.CouncilVote;
import io.trefoil.core.map.protocol.MapWrite.GenesisVote;
import io.trefoil.core.map.protocol.NodeView;
import io.trefoil.core.map.protocol.PersistedVotes;
import io.trefoil.core.map.protocol.ReplicaReport;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.ring.Partitions;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// Map machines without links: a test, or a seeded run, says which packet arrives, which write
/// becomes durable, which node dies.
public final class MapNetwork extends MachineNetwork<MapMessage, MapAlarm, MapWrite, MapMachine> {

  public final List<Site> sites = new ArrayList<>();

  /// Every cluster that any node ever joined.
  public final Set<Long> clusters = new LinkedHashSet<>();

  /// Of all nodes started from now on.
  MapPolicy policy = MapPolicy.DEFAULT;

  private Set<Rule> rules = Rule.ALL;

  /// The first map of each cluster.
  final Map<Long, ClusterMap> firstMaps = new LinkedHashMap<>();

  /// Every map that any node ever adopted, by epoch.
  final Map<Long, ClusterMap> maps = new LinkedHashMap<>();

  /// What should never happen.
  final List<String> conflicts = new ArrayList<>();

  private final int seeds;

  /// The first `seeds` of the sites are seeds; nobody runs yet.
  public MapNetwork(long seed, int seeds, int others) {
    this(seed, seeds, IntStream.rangeClosed(1, seeds + others).mapToObj(n -> "node-" + n).toList());
  }

  /// Seeds and names as given.
  public MapNetwork(long seed, List<String> names) {
    this(seed, names.size(), names);
  }

  private MapNetwork(long seed, int seeds, List<String> names) {
    super(seed);
    this.seeds = seeds;
    names.forEach(name -> sites.add(new Site(sites.size() + 1, name)));
    sites.forEach(site -> site.seedAddresses = seedAddresses());
  }

  public Site site(int number) {
    return sites.get(number - 1);
  }

  public List<Address> seedAddresses() {
    return sites.stream().limit(seeds).map(site -> site.address).toList();
  }

  /// For runs in which packets of any age arrive. The check for copied disks would take a very old
  /// report for a sign that its process still runs.
  MapNetwork withoutDiskCheck() {
    rules = EnumSet.complementOf(EnumSet.of(Rule.REFUSE_OLD_DISKS));
    return this;
  }

  /// One node, and what it sees of the others.
  public final class Site extends Host implements NodeView {

    /// The nodes that it considers dead, though they may run, and since how many nanoseconds.
    final Map<Site, Long> doubted = new LinkedHashMap<>();

    private long looks;

    /// The nodes whose packets do not arrive here.
    public final Set<NodeId> deafTo = new LinkedHashSet<>();

    /// What the others make of it when it does not run.
    public Presence down = Presence.DEAD;

    /// The partitions of which its replica is not complete.
    public List<Integer> behind = List.of();

    /// The seeds that this node is configured with.
    public List<Address> seedAddresses = List.of();

    public Growth growth = Growth.FREE;
    public long keys;
    public PersistedVotes persistedVotes = PersistedVotes.NONE;
    public Optional<ClusterMap> map = Optional.empty();
    private final String name;
    private long downSinceNanos;

    private Site(int number, String name) {
      super(new NodeId(random.nextLong()), new Address("10.0.0." + number, 7400));
      this.name = name;
    }

    public MapMember member() {
      return MapMember.active(id, name, "", 1, address);
    }

    @Override
    protected MapMachine boot() {
      var genesis =
          new GenesisSettings(
              seedAddresses.size(), new Partitions(8), 3, 4, ClusterVersion.OLDEST, false);
      return new MapMachine(
          member(), genesis, growth, policy, persistedVotes, map, this, rules, random.split());
    }

    @Override
    public void start() {
      super.start();
      tell(new Notice.SeedsResolved(seedAddresses));
    }

    @Override
    public void crash() {
      super.crash();
      downSinceNanos = nanos;
    }

    /// The identity goes with the disk.
    public void loseDisk() {
      crash();
      id = new NodeId(random.nextLong());
      persistedVotes = PersistedVotes.NONE;
      map = Optional.empty();
    }

    @Override
    protected void written(MapWrite write) {
      switch (write) {
        case GenesisVote vote ->
            persistedVotes =
                new PersistedVotes(vote, persistedVotes.council(), persistedVotes.stores());
        case CouncilVote vote ->
            persistedVotes =
                new PersistedVotes(persistedVotes.genesis(), vote, persistedVotes.stores());
        case MapWrite.Confirmed _, MapWrite.Remembered _, MapWrite.Forgotten _ -> {
          // They serve to find disks that went back in time, and none does here.
        }
        case MapWrite.Voided _ -> throw new AssertionError("no disk goes back in time here");
        case Adopted(var adopted) -> map = Optional.of(adopted);
      }
    }

    /// Takes only what is meant for this node, and not for one that was at its address before.
    @Override
    protected void hear(Packet<MapMessage> packet) {
      NodeId meant = packet.to().id();
      if ((meant.equals(NodeId.NONE) || meant.equals(id)) && !deafTo.contains(packet.from().id())) {
        machine.orElseThrow().heardOfEpoch(packet.from(), packet.epoch(), now(), this::perform);
        super.hear(packet);
      }
    }

    @Override
    protected void perform(Effect<MapMessage, MapAlarm, MapWrite> effect) {
      if (effect instanceof Effect.Persist(_, Adopted(var adopted))) {
        witness(adopted);
      }
      super.perform(effect);
    }

    private void witness(ClusterMap adopted) {
      clusters.add(adopted.clusterId());
      if (adopted.epoch() == 1) {
        firstMaps.put(adopted.clusterId(), adopted);
      }
      var first = maps.putIfAbsent(adopted.epoch(), adopted);
      if (first != null && !first.equals(adopted)) {
        conflicts.add("two maps of epoch " + adopted.epoch());
      }
      if (adopted.epoch() <= epoch()) {
        conflicts.add(name + " goes back from epoch " + epoch() + " to " + adopted.epoch());
      }
    }

    @Override
    public long epoch() {
      return machine.map(MapMachine::epoch).orElse(0L);
    }

    /// Sees which nodes run, as membership would after a while.
    @Override
    public List<Liveness> liveness(Now now) {
      return sites.stream().filter(site -> site.runs > 0).map(this::see).toList();
    }

    private Liveness see(Site other) {
      boolean there = other.machine.isPresent() && !doubted.containsKey(other);
      long since = there ? 0 : doubted.getOrDefault(other, nanos - other.downSinceNanos);
      return new Liveness(other.member(), there ? Presence.ALIVE : other.down, since, false);
    }

    /// Tests change what is seen in many ways, so it always counts as changed.
    @Override
    public long livenessChanges() {
      return ++looks;
    }

    @Override
    public Peer peer(NodeId node) {
      return sites.stream()
          .filter(site -> site.id.equals(node))
          .findFirst()
          .map(Host::peer)
          .orElse(new Peer(node, address));
    }

    @Override
    public boolean isIsolated() {
      return false;
    }

    @Override
    public StoreProgress store() {
      return new StoreProgress(runs, runs, 0, 0);
    }

    @Override
    public ReplicaReport progress() {
      return new ReplicaReport(
          epoch(), behind, List.of(), List.of(), List.of(), List.of(), keys, keys * 10);
    }
  }
}
