package io.trefoil.simulation;

import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.map.protocol.MapPolicy.MajorityLoss;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.OtherVersion;
import io.trefoil.core.node.Node;
import io.trefoil.simulation.fault.ClockErrors;
import io.trefoil.simulation.fault.FaultMix;
import io.trefoil.simulation.fault.FaultPlan;
import io.trefoil.simulation.hardware.LinkQuality;
import io.trefoil.simulation.hardware.VirtualClock;
import io.trefoil.simulation.history.ClientCall;
import io.trefoil.simulation.history.History;
import io.trefoil.simulation.history.Linearizability;
import io.trefoil.simulation.invariant.ForcedPartitions;
import io.trefoil.simulation.invariant.Invariants;
import io.trefoil.simulation.workload.Clients;
import io.trefoil.simulation.workload.ExpiryProbe;
import io.trefoil.simulation.workload.Mirror;
import io.trefoil.simulation.workload.SickNodeProbe;
import io.trefoil.simulation.workload.ToldChanges;
import io.trefoil.simulation.workload.Workload;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.NodeFactory;
import io.trefoil.simulation.world.RandomStreams;
import io.trefoil.simulation.world.Trace;
import io.trefoil.simulation.world.World;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/// One run from one seed. A cluster starts, clients work while faults happen, and then all faults
/// are healed. After that every operation must succeed, and every history must be linearizable.
public final class Simulation {

  private static final Duration SLICE = Duration.ofMillis(50);
  private static final Duration READY_WITHIN = Duration.ofSeconds(60);
  private static final Duration STABLE_WITHIN = Duration.ofSeconds(60);

  /// A scrub finds a left-over tombstone after two minutes at most, and its outcomes last for one.
  private static final Duration FORGOTTEN_WITHIN = Duration.ofSeconds(300);

  /// In production, evictions come later, and outcomes last longer.
  private static final int PRODUCTION_FACTOR = 3;

  private static final Duration CALM_WITHIN = Duration.ofSeconds(10);
  private static final Duration NOTICED_WITHIN = Duration.ofSeconds(10);
  private static final Duration TIMED_WITHIN = Duration.ofSeconds(60);
  private static final Duration MIRRORED_WITHIN = Duration.ofSeconds(30);
  private static final int WHOLE_MIRRORS = 2;
  private static final int PARTIAL_MIRRORS = 6;
  private static final Duration ANSWERED_WITHIN = Duration.ofSeconds(30);

  private final SimulationSettings settings;
  private final Predicate<Host> ready;
  private final World world;
  private final Trace trace;
  private final History history = new History();
  private final Clients clients;
  private final Workload workload;
  private final ForcedPartitions forcedPartitions;
  private final ClockErrors clockErrors = new ClockErrors();
  private final DataLossGuard dataLossGuard;
  private final List<Mirror> mirrors = new ArrayList<>();
  private boolean healed;

  /// Runs the product's node.
  public static Report run(SimulationSettings settings) {
    return of(settings).run();
  }

  /// A run of the product's node that has not started.
  public static Simulation of(SimulationSettings settings) {
    return new Simulation(
        settings, NodeFactory.following(settings.rules()), Simulation::isNodeReady);
  }

  private static boolean isNodeReady(Host host) {
    return host.machine().filter(m -> m instanceof Node node && node.isReady()).isPresent();
  }

  /// A run that has not started.
  ///
  /// @param nodes creates the machines that run on the hosts
  /// @param ready whether a node is ready for clients
  Simulation(SimulationSettings settings, NodeFactory nodes, Predicate<Host> ready) {
    this.settings = settings;
    this.ready = ready;
    this.world = new World(worldSettings(settings), nodes);
    this.trace = new Trace();
    this.forcedPartitions = new ForcedPartitions(world.settings().policy().onMajorityLoss());
    this.clients = new Clients(world, history, settings.scenario().timeoutMillis());
    this.workload = settings.scenario().workload(world.streams().stream("workload"));
    world.observe(trace);
    world.observe(forcedPartitions);
    world.observe(clockErrors);
    Invariants.watch(world);
    this.dataLossGuard = new DataLossGuard(world);
  }

  /// Mirrors of some keys begin one after the other. In half of the runs no mirror has all keys, so
  /// that some keys are written that nobody watches.
  private void startMirrors() {
    RandomGenerator random = world.streams().stream("mirrors");
    for (int left = random.nextBoolean() ? WHOLE_MIRRORS : 0; left > 0; left--) {
      mirror().connect();
    }
    for (int left = PARTIAL_MIRRORS; left > 0; left--) {
      world.after(
          Duration.ofNanos(random.nextLong(settings.duration().toNanos())),
          () -> {
            if (!healed) {
              mirror().comeAndGo();
            }
          });
    }
  }

  private Mirror mirror() {
    var checker = new ToldChanges(world, forcedPartitions::contains);
    mirrors.add(
        new Mirror(world, history, world.streams().stream("mirror " + mirrors.size()), checker));
    return mirrors.getLast();
  }

  /// The world of the run, for inspection or observers.
  public World world() {
    return world;
  }

  private static WorldSettings worldSettings(SimulationSettings settings) {
    var quiet = WorldSettings.of(settings.seed(), settings.nodes());
    var drawn = settings.scenario().world(quiet, new RandomStreams(settings.seed()));
    return settings.production() ? drawn.inProduction() : drawn;
  }

  /// Runs to the end, or to the first violation.
  public Report run() {
    RandomGenerator upgrades = world.streams().stream("upgrades");
    boolean isUpgraded = settings.scenario().isUpgraded(upgrades);
    if (isUpgraded) {
      world.hosts().forEach(host -> world.setRelease(host, Host.Release.EARLIER));
    }
    if (settings.scenario() == Scenario.MIXED_POLICIES) {
      RandomGenerator random = world.streams().stream("policies");
      MapPolicy waiting = world.settings().policy().with(MajorityLoss.WAIT);
      world.hosts().stream()
          .filter(_ -> random.nextBoolean())
          .forEach(host -> world.setPolicy(host, waiting));
    }
    world.startSeeds();
    if (await(READY_WITHIN, this::areSeedsReady, "a cluster becomes ready")) {
      if (isUpgraded) {
        FaultPlan.upgrade(upgrades, settings.nodes(), settings.duration())
            .begin(world, this::happens);
      }
      runFaults();
      boolean well = heal() && (changesMaps() ? awaitRest() : awaitStable()) && awaitMirrors();
      well = well && (!settings.scenario().isWatched() || awaitExpiries());
      if (well) {
        workload.check().ifPresent(what -> world.violated("a healed cluster serves", what));
      }
      if (well || isLost()) {
        checkHistories();
        checkSnapshots();
      }
      if (well && settings.scenario() == Scenario.MAYHEM) {
        checkProgress();
      }
    }
    return Report.of(settings, world, history, forcedPartitions, dataLossGuard, trace.hash());
  }

  private boolean changesMaps() {
    return settings.scenario().mix().changesMaps();
  }

  private boolean areSeedsReady() {
    return world.hosts().stream().limit(world.settings().seeds()).allMatch(ready);
  }

  private boolean isReady() {
    return world.hosts().stream().allMatch(ready);
  }

  private boolean isNewest() {
    return !changesMaps()
        || world.running().stream()
            .allMatch(host -> host.node().maps().version() == ClusterVersion.NEWEST);
  }

  private boolean happens(Fault fault) {
    return !healed && (!changesMaps() || dataLossGuard.permits(fault));
  }

  private void runFaults() {
    FaultPlan.draw(
            settings.scenario().mix(),
            world.streams().stream("faults"),
            settings.nodes(),
            settings.duration())
        .begin(world, this::happens);
    clients.expectSuccess(settings.scenario().mix() == FaultMix.CALM);
    workload.start(clients);
    if (settings.scenario().isWatched()) {
      startMirrors();
    }
    long end =
        world.nanos() + Math.max(settings.duration().toNanos(), workload.minDuration().toNanos());
    while (!workload.isDone() && world.nanos() < end && world.violations().isEmpty()) {
      world.run(SLICE);
      if (changesMaps()) {
        dataLossGuard.update();
      }
    }
  }

  /// Heals all faults and finishes the workload. False if the cluster does not recover.
  private boolean heal() {
    clients.stop();
    healed = true;
    world.hosts().stream()
        .map(host -> new Fault.Remount(host.number()))
        .filter(dataLossGuard::permits)
        .forEach(world::apply);
    world.apply(new Fault.Heal());
    giveUpLostDisks();
    recommission();
    world.apply(new Fault.Links(LinkQuality.GOOD));
    world.run(CALM_WITHIN);
    if (changesMaps()
        && !await(scaled(STABLE_WITHIN), this::isStableOrLost, "a healed cluster becomes stable")) {
      return false;
    }
    if (isLost() || !await(ANSWERED_WITHIN, this::isReady, "a healed cluster becomes ready")) {
      return false;
    }
    if (!await(STABLE_WITHIN, this::isNewest, "a healed cluster has the newest version")) {
      return false;
    }
    if (!await(
        TIMED_WITHIN, () -> Invariants.isTimeRight(world), "a healed cluster knows the time")) {
      return false;
    }
    clients.resume();
    if (settings.production()) {
      // Clients still repeat operations whose outcomes are remembered.
      world.run(world.settings().idempotency());
    }
    if (changesMaps() && !killSome()) {
      return false;
    }
    boolean recovers =
        finishWorkload() && (!changesMaps() || !dataLossGuard.areEnough() || awaitStable());
    world.startAll();
    return recovers;
  }

  /// Does what an operator would, from now on: gives up the disks that forced partitions await, and
  /// that no longer exist.
  private void giveUpLostDisks() {
    if (changesMaps()) {
      dataLossGuard
          .awaitedInVain()
          .forEach(host -> world.apply(new Fault.ChangeStatus(host.number(), MemberStatus.LOST)));
      world.after(CALM_WITHIN, this::giveUpLostDisks);
    }
  }

  /// Brings back the nodes that were decommissioned and run again, from now on.
  private void recommission() {
    if (changesMaps()) {
      world.running().stream()
          .filter(
              host -> host.node().map().filter(map -> map.isDecommissioned(host.id())).isPresent())
          .forEach(host -> world.apply(new Fault.ChangeStatus(host.number(), MemberStatus.ACTIVE)));
      world.after(NOTICED_WITHIN.dividedBy(2), this::recommission);
    }
  }

  private boolean finishWorkload() {
    clients.expectSuccess(true);
    workload.finish(clients);
    boolean haveEnded = await(ANSWERED_WITHIN, () -> clients.open() == 0, "operations end");
    clients.expectSuccess(false);
    return haveEnded;
  }

  /// Kills as many nodes as the cluster can do without: one, or two with five replicas. As soon as
  /// the others notice that, they must serve every key, and make new replicas if they are enough.
  /// False if they do not notice it.
  private boolean killSome() {
    dataLossGuard.update();
    List<Host> spared = new ArrayList<>(world.hosts());
    List<NodeId> victims = new ArrayList<>();
    for (int left = dataLossGuard.dispensable(); left > 0; left--) {
      Host victim = spared.remove(clients.random().nextInt(spared.size()));
      victims.add(victim.id());
      world.apply(new Fault.Crash(victim.number()));
    }
    return await(
        NOTICED_WITHIN,
        () ->
            victims.stream()
                .allMatch(dead -> spared.stream().noneMatch(host -> isReachable(dead, host))),
        "a dead node is noticed");
  }

  private static boolean isReachable(NodeId node, Host viewer) {
    return viewer.machine().filter(m -> ((Node) m).membership().isReachable(node)).isPresent();
  }

  private boolean isStableOrLost() {
    return isStable() || isLost();
  }

  /// Whether the cluster cannot recover without an operator.
  private boolean isLost() {
    return changesMaps() && dataLossGuard.isUnrecoverable();
  }

  private boolean isStable() {
    return DataLossGuard.isStable(world);
  }

  /// Whether all tombstones are gone and the cluster is stable. It may stop being stable although
  /// no client writes, because forgetting a tombstone reads the disk, which may reveal damage.
  private boolean isAtRest() {
    return isStable() && Invariants.areTombstonesGone(world);
  }

  /// A stable cluster may have a write that is still on its way to the last voter.
  private boolean isNothingPending() {
    return world.hosts().stream()
        .flatMap(host -> host.machine().stream())
        .allMatch(machine -> ((Node) machine).registers().pendingKeys() == 0);
  }

  private boolean awaitStable() {
    return await(
        scaled(STABLE_WITHIN), this::isStable, "a cluster that nobody writes to is stable");
  }

  /// Waits until nothing happens any more, and checks the content of every node.
  boolean awaitRest() {
    if (!awaitStable()) {
      return false;
    }
    if (!await(scaled(STABLE_WITHIN), this::isNothingPending, "at rest no key is pending")) {
      return false;
    }
    if (!await(scaled(FORGOTTEN_WITHIN), this::isAtRest, "at rest every tombstone is forgotten")) {
      return false;
    }
    Invariants.atRest(world);
    return world.violations().isEmpty();
  }

  private boolean awaitMirrors() {
    mirrors.forEach(Mirror::rest);
    long end = world.nanos() + MIRRORED_WITHIN.toNanos();
    while (world.nanos() < end && difference().isPresent()) {
      world.run(SLICE);
    }
    difference().ifPresent(what -> world.violated("at rest a watcher has seen all changes", what));
    return world.violations().isEmpty();
  }

  /// Lets values expire in the healed cluster, and checks that a watcher is told in time. A disk
  /// may reveal old damage even now. Then the cluster is not healthy, and nothing is checked.
  private boolean awaitExpiries() {
    var probe = new ExpiryProbe(world);
    probe.start();
    long end = world.nanos() + ExpiryProbe.DURATION.toNanos();
    boolean isHealthy = true;
    while (world.nanos() < end && !probe.isDone() && world.violations().isEmpty()) {
      world.run(SLICE);
      isHealthy &= isStable();
    }
    if (isHealthy) {
      probe.check().ifPresent(what -> world.violated(ExpiryProbe.RULE, what));
    }
    return world.violations().isEmpty();
  }

  /// Makes one node of the healed cluster sick. The others must be a healthy majority for every
  /// key.
  private void checkProgress() {
    if (world.violations().isEmpty()
        && dataLossGuard.dispensable() > 0
        && isStable()
        && isReady()) {
      var all = SickNodeProbe.Sickness.values();
      var probe =
          new SickNodeProbe(
              world,
              clients.random().nextInt(settings.nodes()),
              all[clients.random().nextInt(all.length)]);
      world.run(SickNodeProbe.DURATION);
      probe.check().ifPresent(what -> world.violated(SickNodeProbe.RULE, what));
    }
  }

  private Optional<String> difference() {
    if (mirrors.isEmpty()) {
      return Optional.empty();
    }
    var store = Invariants.records(world);
    long now = VirtualClock.trueMillis(world.nanos());
    long error = clockErrors.millis();
    return mirrors.stream()
        .flatMap(mirror -> mirror.difference(store, now, error).stream())
        .findFirst();
  }

  /// The store itself writes other versions, so their histories have no beginning.
  private void checkHistories() {
    history.byGroup().entrySet().stream()
        .filter(group -> group.getKey().stream().noneMatch(OtherVersion::isPlace))
        .filter(group -> group.getKey().stream().noneMatch(forcedPartitions::contains))
        .map(
            group ->
                Linearizability.violation(group.getKey(), group.getValue(), clockErrors.millis()))
        .flatMap(Optional::stream)
        .findFirst()
        .ifPresent(message -> world.violated("every history is linearizable", message));
  }

  private void checkSnapshots() {
    Map<Set<Key>, List<ClientCall>> groups = history.byGroup();
    history.snapshots().stream()
        .filter(
            snapshot -> snapshot.records().keySet().stream().noneMatch(forcedPartitions::contains))
        .flatMap(snapshot -> snapshot.violation(groups, clockErrors.millis()).stream())
        .findFirst()
        .ifPresent(message -> world.violated("a snapshot is one instant", message));
  }

  private Duration scaled(Duration limit) {
    return settings.production() ? limit.multipliedBy(PRODUCTION_FACTOR) : limit;
  }

  private boolean await(Duration limit, BooleanSupplier holds, String rule) {
    long end = world.nanos() + limit.toNanos();
    while (!holds.getAsBoolean() && world.violations().isEmpty()) {
      if (world.nanos() >= end) {
        world.violated(rule, "not within " + limit.toSeconds() + " s");
      }
      world.run(SLICE);
    }
    return world.violations().isEmpty();
  }
}
