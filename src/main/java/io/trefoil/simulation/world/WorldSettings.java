package io.trefoil.simulation.world;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.Growth;
import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.membership.protocol.MembershipSettings;
import io.trefoil.core.memory.MemoryPool;
import io.trefoil.core.model.Address;
import io.trefoil.core.node.NodeSettings;
import io.trefoil.core.register.protocol.AdmissionSettings;
import io.trefoil.core.register.protocol.RegisterMemory;
import io.trefoil.core.register.protocol.RegisterSettings;
import io.trefoil.core.ring.Partitions;
import io.trefoil.core.stabilization.protocol.CopyPolicy;
import io.trefoil.simulation.hardware.LinkQuality;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/// The settings of a world.
///
/// @param seed the source of all random numbers
/// @param hosts the number of hosts, each with one node
/// @param seeds how many of them, from the first on, are seeds
/// @param links the quality of the network
/// @param sync the longest time that a disk takes to make a write durable
/// @param partitions the partitions of the ring
/// @param replication replicas of each key
/// @param virtualNodes number of virtual nodes per unit of weight
/// @param policy the rules for changes of the map
/// @param copyPolicy the rules for copying
/// @param production whether nodes remember as much, and for as long, as real ones
public record WorldSettings(
    long seed,
    int hosts,
    int seeds,
    LinkQuality links,
    Duration sync,
    Partitions partitions,
    int replication,
    int virtualNodes,
    MapPolicy policy,
    CopyPolicy copyPolicy,
    boolean production) {

  /// With a seed that is a multiple of this, a node records only a few pending keys.
  public static final int FEW_PENDING_EVERY = 5;

  /// The name of every simulated cluster.
  public static final String CLUSTER = "simulated";

  /// Shorter than some faults, so that runs see what happens after it.
  private static final Duration IDEMPOTENCY = Duration.ofSeconds(6);

  private static final int PARTITIONS = 64;

  private static final int VIRTUAL_NODES = 64;

  /// Refuses a world without hosts, or with more seeds than hosts.
  public WorldSettings {
    if (hosts < 1) {
      throw new IllegalArgumentException("a world has at least one node, not " + hosts);
    }
    if (seeds < 1 || seeds > hosts) {
      throw new IllegalArgumentException(
          "a world of " + hosts + " nodes has 1 to " + hosts + " seeds, not " + seeds);
    }
  }

  /// A world without faults in which every node is a seed, on a ring small enough to be built fast.
  public static WorldSettings of(long seed, int hosts) {
    return new WorldSettings(
        seed,
        hosts,
        hosts,
        LinkQuality.GOOD,
        Duration.ofMillis(2),
        new Partitions(PARTITIONS),
        ClusterMap.DEFAULT_REPLICATION,
        VIRTUAL_NODES,
        MapPolicy.DEFAULT,
        CopyPolicy.DEFAULT,
        false);
  }

  /// The same with another network quality.
  public WorldSettings with(LinkQuality other) {
    return copy(next -> next.links = other);
  }

  /// The same with disks of another speed.
  public WorldSettings with(Duration syncAtMost) {
    return copy(next -> next.sync = syncAtMost);
  }

  /// The same with other partitions.
  public WorldSettings with(Partitions other) {
    return copy(next -> next.partitions = other);
  }

  /// The same with other rules for changes of the map.
  public WorldSettings with(MapPolicy other) {
    return copy(next -> next.policy = other);
  }

  /// The same with other rules for copying.
  public WorldSettings with(CopyPolicy other) {
    return copy(next -> next.copyPolicy = other);
  }

  /// The same with another number of replicas in the first map.
  public WorldSettings withReplication(int count) {
    return copy(next -> next.replication = count);
  }

  /// The same with another number of seeds.
  public WorldSettings withSeeds(int count) {
    return copy(next -> next.seeds = count);
  }

  /// The same with the delays and the memory of a real node. The ring stays small, because a run
  /// would take minutes. The scrub stays frequent, because a run waits for it.
  public WorldSettings inProduction() {
    return with(MapPolicy.DEFAULT).copy(next -> next.production = true);
  }

  private WorldSettings copy(Consumer<Draft> change) {
    var next = new Draft();
    change.accept(next);
    return new WorldSettings(
        seed,
        hosts,
        next.seeds,
        next.links,
        next.sync,
        next.partitions,
        next.replication,
        virtualNodes,
        next.policy,
        next.copyPolicy,
        next.production);
  }

  private final class Draft {
    int seeds = seeds();
    LinkQuality links = links();
    Duration sync = sync();
    Partitions partitions = partitions();
    int replication = replication();
    MapPolicy policy = policy();
    CopyPolicy copyPolicy = copyPolicy();
    boolean production = production();
  }

  /// How long the nodes remember the outcome of an operation with an Idempotency-Key.
  public Duration idempotency() {
    return production ? RegisterSettings.DEFAULT_IDEMPOTENCY : IDEMPOTENCY;
  }

  /// A real node has many more keys than it keeps in memory, and a scenario has few. So with every
  /// third seed, a node keeps only two. With every fifth, it records only two pending keys. With
  /// every seventh, its pool is exhausted, so that each use has only its guarantee.
  private RegisterMemory memory() {
    long heap = 192 << 20;
    if (production) {
      return RegisterMemory.of(MemoryPool.within(heap));
    }
    var usual =
        RegisterMemory.of(seed % 7 == 0 ? new MemoryPool(heap, 0) : MemoryPool.within(heap));
    RegisterMemory memory = seed % 3 == 0 ? usual.withCachedRegisters(2) : usual;
    return seed % FEW_PENDING_EVERY == 0 ? memory.withPendingKeys(2) : memory;
  }

  NodeSettings node(Host host, List<Address> seeds) {
    return new NodeSettings(
        CLUSTER,
        host.name(),
        "",
        host.machineName,
        1,
        host.address(),
        "",
        seeds,
        Growth.FREE,
        partitions,
        replication,
        virtualNodes,
        host.release.allows,
        host.awaitsRestore,
        AdmissionSettings.DEFAULT,
        idempotency(),
        memory(),
        MembershipSettings.DEFAULT,
        host.policy.orElse(policy),
        copyPolicy,
        Duration.ofSeconds(90),
        Duration.ZERO);
  }
}
