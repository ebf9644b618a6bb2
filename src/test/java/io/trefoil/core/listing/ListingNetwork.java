package io.trefoil.core.listing;

import io.trefoil.core.MachineNetwork;
import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.listing.protocol.ListingAlarm;
import io.trefoil.core.listing.protocol.ListingMessage;
import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.table.RegisterTable;
import io.trefoil.core.model.table.ScanPage;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.ReplicaDamage;
import io.trefoil.core.ring.Partitions;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.simulation.hardware.LinkQuality;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/// Listing machines with registers in memory, four partitions, and links between them.
final class ListingNetwork
    extends MachineNetwork<ListingMessage, ListingAlarm, Void, ListingMachine> {

  static final Partitions PARTITIONS = new Partitions(4);

  Set<Rule> rules = Rule.ALL;
  private final List<Site> sites = new ArrayList<>();

  ListingNetwork(long seed, int nodes) {
    super(seed, nodes, LinkQuality.GOOD);
    for (int node = 1; node <= nodes; node++) {
      sites.add(new Site(node));
    }
  }

  static List<NodeId> ids(int... nodes) {
    return Arrays.stream(nodes).mapToObj(NodeId::new).toList();
  }

  Site site(int node) {
    return sites.get(node - 1);
  }

  /// The outcome of a request; empty if it has none yet.
  Optional<Outcome> outcome(long number) {
    return Optional.ofNullable(outcomes.get(number));
  }

  /// All nodes learn the voters, which are the same for all partitions.
  void map(long epoch, ReplicaSet voters) {
    sites.forEach(site -> site.learn(epoch, voters));
  }

  /// One node: its registers outlive its process.
  final class Site extends Host implements ClusterDirectory, ReplicaDamage {

    final RegisterTable disk = new RegisterTable();
    final SortedSet<Integer> damaged = new TreeSet<>();
    final Set<Integer> unreadable = new TreeSet<>();
    boolean mayVote = true;
    private long epoch;
    private Optional<ReplicaSet> voters = Optional.empty();

    Site(int number) {
      super(new NodeId(number), new Address("node" + number, 1));
    }

    void put(String key, Register register) {
      disk.put(partitionOf(new Key(key)), new Key(key), register);
    }

    void learn(long mapEpoch, ReplicaSet set) {
      epoch = mapEpoch;
      voters = Optional.of(set);
      tell(new Notice.MapAdopted(mapEpoch));
    }

    @Override
    protected ListingMachine boot() {
      return new ListingMachine(runs, this, this, new HybridClock(id, runs), rules);
    }

    @Override
    protected Input<ListingMessage, ListingAlarm> read(
        Effect.Scan<ListingMessage, ListingAlarm, Void> scan) {
      Optional<Integer> found =
          unreadable.stream().filter(each -> !damaged.contains(each)).findFirst();
      if (found.isPresent()) {
        return new Input.Unreadable<>(scan.requestId(), found.get());
      }
      ScanPage page = disk.page(scan.selection(), damaged, scan.maxBytes());
      return new Input.Scanned<>(scan.requestId(), page.registers(), page.last());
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
    public long epoch() {
      return epoch;
    }

    @Override
    public int partitions() {
      return voters.isPresent() ? PARTITIONS.count() : 0;
    }

    @Override
    public int partitionOf(Key key) {
      return PARTITIONS.of(key);
    }

    @Override
    public Optional<ReplicaSet> replicaSet(int partition) {
      return voters;
    }

    @Override
    public boolean mayVote(Now now) {
      return mayVote;
    }

    @Override
    public boolean mayCoordinate() {
      return true;
    }

    @Override
    public Peer peer(NodeId node) {
      return site((int) node.bits()).peer();
    }

    @Override
    public boolean isReachable(NodeId node) {
      return site((int) node.bits()).machine.isPresent();
    }

    @Override
    public boolean isFull(NodeId node) {
      return false;
    }
  }
}
