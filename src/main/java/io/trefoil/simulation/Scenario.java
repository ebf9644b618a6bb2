package io.trefoil.simulation;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.operation.Request;
import io.trefoil.simulation.fault.FaultMix;
import io.trefoil.simulation.workload.Bulk;
import io.trefoil.simulation.workload.BusyKeys;
import io.trefoil.simulation.workload.ColdRestart;
import io.trefoil.simulation.workload.Counter;
import io.trefoil.simulation.workload.ForkedSets;
import io.trefoil.simulation.workload.GrowingSet;
import io.trefoil.simulation.workload.Locks;
import io.trefoil.simulation.workload.Overload;
import io.trefoil.simulation.workload.RegisterMix;
import io.trefoil.simulation.workload.Transactions;
import io.trefoil.simulation.workload.Workload;
import io.trefoil.simulation.world.RandomStreams;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/// The simulated scenarios: a workload combined with a mix of faults.
public enum Scenario {
  /// All kinds of operations on few keys, without faults.
  CALM(FaultMix.CALM, Scenario::registers),
  /// The same, with packets that are lost, duplicated, delayed and reordered.
  LOSSY(FaultMix.LOSSY, Scenario::registers),
  /// The same, and processes crash and restart.
  CRASHES(FaultMix.CRASHES, Scenario::registers),
  /// The same, and the network splits.
  SPLITS(FaultMix.SPLITS, Scenario::registers),
  /// The same, and processes and disks pause.
  PAUSES(FaultMix.PAUSES, Scenario::registers),
  /// The same, and clocks are wrong.
  CLOCKS(FaultMix.CLOCKS, Scenario::registers),
  /// The same, with all these faults.
  EVERYTHING(FaultMix.EVERYTHING, Scenario::registers),
  /// The same, with crashes and restarts, and one node that restarts once with an empty disk.
  WIPES(FaultMix.WIPES, Scenario::registers),
  /// The same, with slow and failing disks, one of which loses a part of its content.
  DISKS(FaultMix.DISKS, Scenario::registers),
  /// All kinds of operations on more keys for a longer time. Nodes stay down until they are
  /// evicted, and return.
  DEATHS(FaultMix.DEATHS, Scenario::longRegisters),
  /// The same, and disks are lost one after another.
  REPLACEMENTS(FaultMix.REPLACEMENTS, Scenario::longRegisters),
  /// The same, and two machines at once start without their volumes, which return later.
  UNMOUNTS(FaultMix.UNMOUNTS, Scenario::longRegisters),
  /// The same, and disks go back in time: a node's folder is replaced by an earlier copy.
  OLD_DISKS(FaultMix.OLD_DISKS, Scenario::longRegisters),

  /// The same, in a cluster of one, two or three nodes that grows, and nodes also leave.
  JOINS(FaultMix.JOINS, Scenario::longRegisters),
  /// The same, with splits that last until nodes are evicted.
  LONG_SPLITS(FaultMix.LONG_SPLITS, Scenario::longRegisters),
  /// The same, but only some nodes let partitions go on with a survivor. Half of the clusters are
  /// upgraded meanwhile.
  MIXED_POLICIES(FaultMix.LONG_SPLITS, Scenario::longRegisters),
  /// Many keys are created, read, updated and deleted, each by one client, with the same splits.
  /// Partitions soon go on with a survivor. When the others return, every key must show the last
  /// result, also to its watchers.
  REUNIONS(FaultMix.LONG_SPLITS, _ -> new Bulk(6, 400, Duration.ofMillis(300))),

  /// The same splits. Clients on both sides add elements to the same sets. What only one side knew
  /// must be kept.
  FORKS(FaultMix.LONG_SPLITS, _ -> new ForkedSets(12, 8, 400, Duration.ofMillis(100))),

  /// All kinds of operations, with nodes that can only send or only receive. Clients repeat every
  /// write until they know that it was done.
  ONE_SIDED(FaultMix.ONE_SIDED, Scenario::persistentRegisters),
  /// The same, in a cluster of the earlier release that is upgraded node by node. Some nodes go
  /// back for a while, before or after the cluster's version rises.
  UPGRADES(FaultMix.UPGRADES, Scenario::longRegisters),
  /// The same, and a forger sends false claims about members, and false maps.
  FORGERIES(FaultMix.FORGERIES, Scenario::longRegisters),
  /// The same, with all of these faults and others.
  TURMOIL(FaultMix.TURMOIL, Scenario::longRegisters),
  /// The same, and clients also list keys.
  LISTS(FaultMix.TURMOIL, Scenario::listedRegisters),
  /// The same, and half of the values expire soon after they are written.
  EXPIRIES(FaultMix.TURMOIL, Scenario::expiringRegisters),
  /// Clients write, delete and let values expire, and others keep copies of the store by watching
  /// it.
  WATCHES(FaultMix.TURMOIL, Scenario::watchedRegisters),
  /// The same, with all faults that leave the map as it is.
  WATCHES_UNDER_FIRE(FaultMix.EVERYTHING, Scenario::watchedRegisters),
  /// The same, while nodes join, leave and restart. The cluster is often stable in between, so
  /// watchers go on for a long time without listing their keys.
  LONG_WATCHES(FaultMix.JOINS, Scenario::watchedRegisters),
  /// Clients take one lock again and again. Some freeze while they hold it.
  LOCKS(FaultMix.FREEZES, _ -> new Locks(5, 8)),
  /// The same, while splits last so long that partitions go on with a survivor.
  SPLIT_LOCKS(FaultMix.LONG_SPLITS, _ -> new Locks(5, 8)),
  /// Clients run transactions, and use their keys in all other ways too, with all faults that leave
  /// the map as it is.
  TRANSACTIONS(FaultMix.EVERYTHING, Scenario::transactions),

  /// Clients do all of this, and a crowd shares one key. Nodes change their addresses, links flap,
  /// disks lose parts of their content, forgers send false messages, and half of the clusters are
  /// upgraded: every fault there is. Keys have three or five replicas, and the operator changes
  /// that.
  MAYHEM(FaultMix.MAYHEM, Scenario::allKinds),
  /// Many keys are created, read, updated and deleted, without faults.
  BULK(FaultMix.CALM, _ -> new Bulk(10, 500, Duration.ZERO)),
  /// The same, with all faults that leave the map as it is.
  BULK_UNDER_FIRE(FaultMix.EVERYTHING, _ -> new Bulk(10, 500, Duration.ZERO)),
  /// Ten clients increment one number a hundred times each by compare-and-set.
  COUNTER(FaultMix.CALM, _ -> new Counter(10, 100)),
  /// The same, with fewer increments and all faults that leave the map as it is.
  COUNTER_UNDER_FIRE(FaultMix.EVERYTHING, _ -> new Counter(6, 10)),
  /// Six clients add elements to one set by compare-and-set, without faults.
  SET(FaultMix.CALM, _ -> new GrowingSet(6, 20)),
  /// The same, with all faults that leave the map as it is.
  SET_UNDER_FIRE(FaultMix.EVERYTHING, _ -> new GrowingSet(6, 10)),
  /// A crowd of up to 64 clients shares one key, without faults.
  BUSY_KEYS(FaultMix.CALM, random -> busyKeys(random, Scenario.LARGE_CROWD)),
  /// The same, with a smaller crowd and all faults that leave the map as it is.
  BUSY_KEYS_UNDER_FIRE(FaultMix.EVERYTHING, random -> busyKeys(random, Scenario.SMALL_CROWD)),
  /// Nodes are slow, and hundreds of clients ask for more than they can do. There are no other
  /// faults, and the throughput must not fall.
  OVERLOAD(FaultMix.CALM, Overload::draw),
  /// Requests arrive at a fixed rate while a node restarts, and is ten times slower for a while.
  /// Clients must hardly notice it.
  COLD_RESTART(FaultMix.CALM, random -> new ColdRestart(random.nextBoolean()));

  private static final int MAX_CLIENTS = 9;
  private static final int SMALL_CROWD = 12;
  private static final int LARGE_CROWD = 64;
  private static final int MAX_KEYS_AT_ONCE = 4;
  private static final int KEYS = 20;
  private static final int OPERATIONS = 40;
  private static final int SOME_RETRIED = 4;
  private static final int ALL_RETRIED = 1;
  private static final int LONG_KEYS = 60;
  private static final int LONG_OPERATIONS = 24;
  private static final double SOME = 0.1;
  private static final double HALF = 0.5;
  private static final long MAX_PAUSE_NANOS = Duration.ofMillis(60).toNanos();

  private final FaultMix mix;
  private final Function<RandomGenerator, Workload> workload;

  Scenario(FaultMix mix, Function<RandomGenerator, Workload> workload) {
    this.mix = mix;
    this.workload = workload;
  }

  /// The scenario with that name.
  ///
  /// @throws IllegalArgumentException with all names, if there is none
  public static Scenario named(String name) {
    return Arrays.stream(values())
        .filter(scenario -> scenario.label().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "'" + name + "' is no scenario; there are " + String.join(", ", names())));
  }

  /// All names.
  public static List<String> names() {
    return Arrays.stream(values()).map(Scenario::label).toList();
  }

  /// The name, in lower case with hyphens.
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /// The faults of the scenario.
  public FaultMix mix() {
    return mix;
  }

  /// The timeout of each operation, in milliseconds. It is shorter than the default, so that more
  /// operations time out, except where none may.
  long timeoutMillis() {
    return Request.DEFAULT_TIMEOUT_MILLIS / (hasSlowNodes() ? 1 : 2);
  }

  private boolean hasSlowNodes() {
    return this == OVERLOAD || this == COLD_RESTART;
  }

  /// Whether clients watch the store.
  boolean isWatched() {
    return this == WATCHES
        || this == LONG_WATCHES
        || this == WATCHES_UNDER_FIRE
        || this == REUNIONS
        || this == MAYHEM
        || this == TRANSACTIONS;
  }

  /// Whether the cluster is founded by the earlier release, and upgraded during the run.
  boolean isUpgraded(RandomGenerator random) {
    return this == UPGRADES || (this == MAYHEM || this == MIXED_POLICIES) && random.nextBoolean();
  }

  /// The settings of its world.
  WorldSettings world(WorldSettings quiet, RandomStreams streams) {
    var world =
        quiet.with(mix.links(streams.stream("links"))).with(mix.sync(streams.stream("sync")));
    if (hasSlowNodes()) {
      return world.inProduction(); // With the tiny memory of some seeds, repairs would dominate.
    }
    if (!mix.changesMaps()) {
      return world;
    }
    var shape = ClusterShape.draw(streams.stream("premises"), quiet.hosts(), this == JOINS);
    if (this == MAYHEM && streams.stream("replication").nextBoolean()) {
      world = world.withReplication(ClusterMap.HIGH_REPLICATION);
    }
    boolean isSurviving =
        this == SPLIT_LOCKS || this == REUNIONS || this == FORKS || this == MIXED_POLICIES;
    return (isSurviving ? shape.surviving() : shape).applied(world);
  }

  /// A new workload for one run.
  public Workload workload(RandomGenerator random) {
    return workload.apply(random);
  }

  private static Workload registers(RandomGenerator random) {
    return new RegisterMix(
        new RegisterMix.Shape(
            random.nextInt(2, MAX_CLIENTS),
            random.nextInt(1, MAX_KEYS_AT_ONCE),
            KEYS,
            OPERATIONS,
            Duration.ofNanos(random.nextLong(MAX_PAUSE_NANOS)),
            false,
            SOME_RETRIED));
  }

  /// Fewer operations per second, so that the map changes many times during the workload.
  private static Workload longRegisters(RandomGenerator random) {
    return longRegisters(random, SOME_RETRIED, 0, 0);
  }

  private static Workload listedRegisters(RandomGenerator random) {
    return longRegisters(random, SOME_RETRIED, HALF, 0);
  }

  private static Workload expiringRegisters(RandomGenerator random) {
    return longRegisters(random, SOME_RETRIED, 0, HALF);
  }

  private static Workload watchedRegisters(RandomGenerator random) {
    return longRegisters(random, SOME_RETRIED, 0, SOME);
  }

  private static Workload allKinds(RandomGenerator random) {
    RegisterMix mix = longRegisters(random, SOME_RETRIED, SOME, SOME);
    return new Transactions(
        mix, new BusyKeys(mix, random.nextInt(SMALL_CROWD / 2, SMALL_CROWD + 1)));
  }

  private static Workload transactions(RandomGenerator random) {
    RegisterMix mix = longRegisters(random, SOME_RETRIED, HALF, HALF);
    return new Transactions(mix, mix);
  }

  private static Workload busyKeys(RandomGenerator random, int largestCrowd) {
    var few =
        new RegisterMix.Shape(
            1, 1, KEYS, LONG_OPERATIONS, Duration.ofNanos(MAX_PAUSE_NANOS), false, SOME_RETRIED);
    return new BusyKeys(new RegisterMix(few.with(0, SOME)), random.nextInt(2, largestCrowd + 1));
  }

  private static Workload persistentRegisters(RandomGenerator random) {
    return longRegisters(random, ALL_RETRIED, 0, 0);
  }

  private static RegisterMix longRegisters(
      RandomGenerator random, int insisting, double listed, double expiring) {
    int clients = random.nextInt(2, MAX_CLIENTS);
    return new RegisterMix(
        new RegisterMix.Shape(
            clients,
            random.nextInt(4, 16),
            LONG_KEYS,
            LONG_OPERATIONS,
            Duration.ofMillis(clients * random.nextLong(10, 40)),
            true,
            insisting,
            listed,
            expiring));
  }
}
