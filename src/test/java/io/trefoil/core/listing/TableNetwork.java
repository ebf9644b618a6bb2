package io.trefoil.core.listing;

import io.trefoil.core.MachineNetwork;
import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Machine;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.table.RegisterTable;
import io.trefoil.core.model.table.ScanPage;
import io.trefoil.core.model.table.ViewWrite;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.KeyTotals;
import io.trefoil.core.register.protocol.ReplicaChecksums;
import io.trefoil.core.register.protocol.ReplicaDamage;
import io.trefoil.core.ring.Partitions;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.simulation.hardware.LinkQuality;
import io.trefoil.simulation.world.Host;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/// A network of machines that only scan registers. These are in memory, in four partitions.
public abstract class TableNetwork<M, A, W, X extends Machine<M, A, W>>
    extends MachineNetwork<M, A, W, X> {
  public static final Partitions PARTITIONS = new Partitions(4);

  public Set<Rule> rules = Rule.ALL;
  private final List<TableHost> tableHosts = new ArrayList<>();

  protected TableNetwork(long seed) {
    super(seed);
  }

  protected TableNetwork(long seed, int nodes) {
    super(seed, nodes, LinkQuality.GOOD);
  }

  public static List<NodeId> ids(int... nodes) {
    return Arrays.stream(nodes).mapToObj(NodeId::new).toList();
  }

  protected final void add(TableHost host) {
    tableHosts.add(host);
  }

  protected final TableHost tableHost(int node) {
    return tableHosts.get(node - 1);
  }

  /// All nodes learn the voters, which are the same for all partitions.
  public void map(long epoch, ReplicaSet voters) {
    tableHosts.forEach(host -> host.learn(epoch, voters));
  }

  /// One node: its registers outlive its process.
  public abstract class TableHost extends Host
      implements ClusterDirectory, ReplicaDamage, ReplicaChecksums {
    public final RegisterTable disk = new RegisterTable();
    public final SortedSet<Integer> damaged = new TreeSet<>();
    public final Set<Integer> unreadable = new TreeSet<>();
    public boolean mayVote = true;
    public int version = ClusterVersion.NEWEST;
    public int views;

    /// How many registers the scans have returned.
    public int registersRead;

    /// False after a crash, or once the disk is distrusted.
    public boolean knowsChecksums = true;

    /// Whether scans wait in [#scans] until the test runs them.
    public boolean isDiskSlow;

    public final List<Runnable> scans = new ArrayList<>();

    /// What the node believes that it has written.
    private final RegisterTable written = new RegisterTable();

    private long epoch;
    private Optional<ReplicaSet> voters = Optional.empty();

    protected TableHost(int number) {
      super(new NodeId(number), new Address("node" + number, 1));
    }

    public void put(String key, Register register) {
      disk.put(partitionOf(new Key(key)), new Key(key), register);
      written.put(partitionOf(new Key(key)), new Key(key), register);
    }

    public void learn(long mapEpoch, ReplicaSet set) {
      epoch = mapEpoch;
      voters = Optional.of(set);
      tell(new Notice.MapAdopted(mapEpoch));
    }

    @Override
    protected Input<M, A> read(Effect.Scan<M, A, W> scan) {
      Optional<Integer> found =
          unreadable.stream().filter(each -> !damaged.contains(each)).findFirst();
      if (found.isPresent()) {
        return new Input.Unreadable<>(scan.requestId(), found.get());
      }
      ScanPage page = disk.page(scan.selection(), damaged, scan.maxBytes());
      registersRead += page.registers().size();
      return new Input.Scanned<>(scan.requestId(), page);
    }

    /// Tests write registers directly, so a view is frozen at once, too.
    @Override
    protected void perform(Effect<M, A, W> effect) {
      switch (effect) {
        case Effect.Persist(_, ViewWrite.Freeze(long view)) -> {
          disk.freeze(view);
          views++;
        }
        case Effect.Persist(_, ViewWrite.Discard(long view)) -> {
          disk.discard(view);
          views--;
        }
        case Effect.Scan<?, ?, ?> _ when isDiskSlow -> scans.add(() -> super.perform(effect));
        case Effect<?, ?, ?> _ -> super.perform(effect);
      }
    }

    @Override
    public Optional<Checksum> checksum(int partition) {
      long hash = 0;
      KeyTotals totals = KeyTotals.NONE;
      for (var each : written.partition(partition).entrySet()) {
        hash += ReplicaChecksums.hashOf(each.getKey(), each.getValue(), epoch);
        totals = totals.plus(each.getKey(), each.getValue(), 1);
      }
      return Optional.of(new Checksum(hash, epoch, totals))
          .filter(_ -> knowsChecksums && !damaged.contains(partition));
    }

    @Override
    public void distrustDisk() {
      knowsChecksums = false;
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
    public int version() {
      return version;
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
      return tableHost((int) node.bits()).peer();
    }

    @Override
    public boolean isReachable(NodeId node) {
      return tableHost((int) node.bits()).machine.isPresent();
    }

    @Override
    public boolean isFull(NodeId node) {
      return false;
    }
  }
}
