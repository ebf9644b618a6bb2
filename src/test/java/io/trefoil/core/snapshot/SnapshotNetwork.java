package io.trefoil.core.snapshot;

import io.trefoil.core.MachineNetwork;
import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.table.RegisterTable;
import io.trefoil.core.model.table.ScanPage;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.ReplicaDamage;
import io.trefoil.core.ring.Partitions;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.core.snapshot.protocol.SnapshotAlarm;
import io.trefoil.core.snapshot.protocol.SnapshotMessage;
import io.trefoil.core.snapshot.protocol.SnapshotWrite;
import io.trefoil.simulation.world.Host;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/// Snapshot machines with registers in memory, and four partitions. Packets wait until the test
/// delivers them.
final class SnapshotNetwork
    extends MachineNetwork<SnapshotMessage, SnapshotAlarm, SnapshotWrite, SnapshotMachine> {

  static final Partitions PARTITIONS = new Partitions(4);

  Set<Rule> rules = Rule.ALL;
  private final List<Site> sites = new ArrayList<>();

  SnapshotNetwork(int nodes) {
    super(1);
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
    int views;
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
    }

    @Override
    protected SnapshotMachine boot() {
      return new SnapshotMachine(id, runs, this, this, new HybridClock(id, runs), rules);
    }

    @Override
    protected Input<SnapshotMessage, SnapshotAlarm> read(
        Effect.Scan<SnapshotMessage, SnapshotAlarm, SnapshotWrite> scan) {
      Optional<Integer> found =
          unreadable.stream().filter(each -> !damaged.contains(each)).findFirst();
      if (found.isPresent()) {
        return new Input.Unreadable<>(scan.requestId(), found.get());
      }
      ScanPage page = disk.page(scan.selection(), damaged, scan.maxBytes());
      return new Input.Scanned<>(scan.requestId(), page.registers(), page.last());
    }

    /// Tests write registers directly, so a part is frozen at once, too.
    @Override
    protected void perform(Effect<SnapshotMessage, SnapshotAlarm, SnapshotWrite> effect) {
      switch (effect) {
        case Effect.Persist(_, SnapshotWrite.Freeze(long part)) -> {
          disk.freeze(part);
          views++;
        }
        case Effect.Persist(_, SnapshotWrite.Discard(long part)) -> {
          disk.discard(part);
          views--;
        }
        case Effect<?, ?, ?> _ -> super.perform(effect);
      }
    }

    boolean isPaused() {
      return machine.orElseThrow().isPaused();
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
