package io.trefoil.simulation.lab;

import io.trefoil.simulation.lab.MembershipRow.Durations;
import io.trefoil.simulation.lab.MembershipRow.FaultEffect;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.World;
import io.trefoil.wire.packet.PacketCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// Measures membership for one cluster size and one loss rate. All nodes start at once and rest.
/// Then some crash one after another, and there is a pause, a one-way cut and a split. If the nodes
/// know each other from the start, the start is not measured and the split is small.
final class MembershipTrial {

  private static final int IP_AND_UDP_BYTES = 28;
  private static final Duration BOOTSTRAP_WITHIN = Duration.ofMinutes(10);
  private static final Duration FOUND_WITHIN = Duration.ofSeconds(30);
  private static final Duration HEALED_WITHIN = Duration.ofMinutes(2);
  private static final Duration QUIET = Duration.ofSeconds(65);
  private static final Duration PAUSE = Duration.ofSeconds(30);
  private static final Duration CUT = Duration.ofMinutes(1);
  private static final long PHASE_NANOS = Duration.ofSeconds(2).toNanos();
  private static final int RACK = 10;
  private static final double NANOS_PER_HOUR = 3.6e12;

  private final MembershipPlan plan;
  private final MembershipWorld cluster;
  private final World world;
  private final DeathObserver deathObserver;
  private final RandomGenerator random;

  private MembershipTrial(MembershipPlan plan) {
    this.plan = plan;
    this.cluster = new MembershipWorld(plan.seed(), plan.nodes(), plan.loss(), plan.joined());
    this.world = cluster.world;
    this.deathObserver = cluster.deathObserver;
    this.random = world.streams().stream("trial");
  }

  /// Runs a trial.
  static MembershipRow run(MembershipPlan plan) {
    return new MembershipTrial(plan).run();
  }

  private MembershipRow run() {
    world.startAll();
    Optional<Duration> oneView = cluster.awaitOneView(BOOTSTRAP_WITHIN);
    world.run(QUIET);
    long before = deathObserver.falseDeaths();
    double bytes = rest();
    long atRest = deathObserver.falseDeaths() - before;
    List<Long> first = new ArrayList<>();
    List<Long> all = new ArrayList<>();
    for (int crash = 0; crash < plan.crashes(); crash++) {
      crash(first, all);
    }
    long whileCrashing = deathObserver.falseDeaths() - before - atRest;
    return new MembershipRow(
        oneView.filter(_ -> !plan.joined()),
        bytes,
        atRest,
        plan.nodes() * plan.rest().toNanos() / NANOS_PER_HOUR,
        whileCrashing,
        new Durations(first),
        new Durations(all),
        pause(),
        oneWay(),
        split(),
        world.events(),
        Duration.ofNanos(world.nanos()));
  }

  /// Measures the bytes that nodes send without faults, encoded as on the wire.
  private double rest() {
    world.measure(envelope -> PacketCodec.encode(envelope).length + IP_AND_UDP_BYTES);
    long before = bytesSent();
    world.run(plan.rest());
    world.measure(_ -> 0);
    return (double) (bytesSent() - before) / plan.rest().toSeconds() / plan.nodes();
  }

  private long bytesSent() {
    return IntStream.range(0, plan.nodes()).mapToLong(world.network()::bytesFrom).sum();
  }

  /// One node crashes, the others detect it, and it restarts on its disk.
  private void crash(List<Long> first, List<Long> all) {
    world.run(Duration.ofNanos(random.nextLong(PHASE_NANOS)));
    int victim = random.nextInt(plan.nodes());
    deathObserver.watchFor(victim);
    long crashed = world.nanos();
    world.apply(new Fault.Crash(victim));
    cluster.await(FOUND_WITHIN, () -> deathObserver.found().size() >= plan.nodes() - 1);
    deathObserver.found().forEach(at -> all.add(at - crashed));
    deathObserver.found().stream().findFirst().ifPresent(at -> first.add(at - crashed));
    deathObserver.watchFor(-1);
    world.apply(new Fault.Restart(victim));
    cluster.awaitOneView(HEALED_WITHIN);
  }

  private FaultEffect pause() {
    int victim = random.nextInt(plan.nodes());
    deathObserver.watchFor(victim);
    return effectOf(List.of(victim), PAUSE, new Fault.Pause(victim), new Fault.Resume(victim));
  }

  private FaultEffect oneWay() {
    int from = random.nextInt(plan.nodes());
    int to = (from + random.nextInt(1, plan.nodes())) % plan.nodes();
    deathObserver.watchFor(-1);
    return effectOf(List.of(), CUT, new Fault.OneWay(from, to), new Fault.Reconnect());
  }

  /// Splits the cluster into halves, or cuts off ten nodes if all know each other from the start.
  private FaultEffect split() {
    int half = plan.nodes() / 2;
    int apart = plan.joined() ? Math.min(RACK, half) : half;
    List<Integer> side = IntStream.range(0, apart).boxed().toList();
    List<Integer> all = IntStream.range(0, plan.nodes()).boxed().toList();
    return effectOf(all, CUT, new Fault.Split(List.of(side)), new Fault.Reconnect());
  }

  /// @param touched the hosts that may rightly be declared dead
  private FaultEffect effectOf(List<Integer> touched, Duration length, Fault begin, Fault end) {
    world.run(QUIET);
    touched.forEach(deathObserver::recordFault);
    long before = deathObserver.falseDeaths();
    world.apply(begin);
    world.run(length);
    world.apply(end);
    Optional<Duration> healed = cluster.awaitOneView(HEALED_WITHIN);
    return new FaultEffect(deathObserver.falseDeaths() - before, healed);
  }
}
