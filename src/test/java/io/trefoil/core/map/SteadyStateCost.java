package io.trefoil.core.map;

import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.GenesisSettings;
import io.trefoil.core.map.protocol.Growth;
import io.trefoil.core.map.protocol.Liveness;
import io.trefoil.core.map.protocol.Liveness.Presence;
import io.trefoil.core.map.protocol.MapAlarm;
import io.trefoil.core.map.protocol.MapAlarm.RoundDue;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapMessage;
import io.trefoil.core.map.protocol.MapMessage.Report;
import io.trefoil.core.map.protocol.MapMessage.ReportAnswer;
import io.trefoil.core.map.protocol.MapMessage.StoreProgress;
import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.map.protocol.NodeView;
import io.trefoil.core.map.protocol.PersistedVotes;
import io.trefoil.core.map.protocol.ReplicaReport;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.ring.Partitions;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/// Measures what the steward of a large cluster computes while little happens: one planning round,
/// which is due every [MapMachine#ROUND], and one replica report taken, of which each member sends
/// at least one every few seconds. Run its `main`; it prints the medians in milliseconds of
/// processor time.
///
/// Three states are measured: all members alive; one dead, but not for long enough to be evicted;
/// one node asking to join, whose map is not decided yet.
final class SteadyStateCost implements NodeView {

  private static final int WARM_UP_CLUSTERS = 1_000;
  private static final int MIN_SAMPLES = 3;
  private static final int MAX_SAMPLES = 30;
  private static final long MAX_NANOS = 2_000_000_000L;

  private final ClusterMap map;
  private final List<Liveness> liveness = new ArrayList<>();
  private final MapMachine steward;
  private long nanos;
  private long reports;

  /// What the steward's answers carry. It believes only reports that contain it.
  private List<Long> nonces = List.of();

  private SteadyStateCost(ClusterMap map, Optional<Liveness> exception) {
    this.map = map;
    map.members().forEach(member -> liveness.add(new Liveness(member, Presence.ALIVE, 0, false)));
    exception.ifPresent(
        other -> {
          liveness.removeIf(seen -> seen.member().id().equals(other.member().id()));
          liveness.add(other);
        });
    steward =
        new MapMachine(
            map.member(map.council().getFirst()).orElseThrow(),
            new GenesisSettings(
                3,
                map.partitions(),
                map.replication(),
                map.virtualNodes(),
                ClusterVersion.OLDEST,
                false),
            Growth.FREE,
            MapPolicy.DEFAULT,
            PersistedVotes.NONE,
            Optional.of(map),
            this,
            Rule.ALL,
            new SplittableRandom(1));
    take(new Input.Told<>(new Notice.Started()));
    report(map.members().getFirst());
    liveness.forEach(seen -> report(seen.member()));
  }

  public static void main(String[] args) {
    warmUp();
    System.out.println("members partitions state     round ms  report ms");
    measure(1_000, 16_384);
    measure(10_000, 131_072);
  }

  /// A steward has run for a while, so Java has compiled its round.
  private static void warmUp() {
    var nodes = IntStream.rangeClosed(1, 10).mapToObj(SteadyStateCost::member).toList();
    var map =
        new GenesisSettings(3, new Partitions(16), 3, 8, ClusterVersion.OLDEST, false)
            .found(1, nodes);
    var dead = new Liveness(map.members().getLast(), Presence.DEAD, 0, false);
    for (int i = 0; i < WARM_UP_CLUSTERS; i++) {
      new SteadyStateCost(map, i % 2 == 0 ? Optional.of(dead) : Optional.empty()).measure();
    }
  }

  private static void measure(int members, int partitions) {
    var nodes = IntStream.rangeClosed(1, members + 1).mapToObj(SteadyStateCost::member).toList();
    var settings =
        new GenesisSettings(
            3,
            new Partitions(partitions),
            3,
            ClusterMap.DEFAULT_VIRTUAL_NODES,
            ClusterVersion.OLDEST,
            false);
    var map = settings.found(1, nodes.subList(0, members));
    var dead = new Liveness(map.members().getLast(), Presence.DEAD, 1_000_000_000, false);
    var joiner = new Liveness(nodes.getLast(), Presence.ALIVE, 0, false);
    new SteadyStateCost(map, Optional.empty()).print("all alive");
    new SteadyStateCost(map, Optional.of(dead)).print("one dead");
    new SteadyStateCost(map, Optional.of(joiner)).print("one joins");
  }

  private static MapMember member(int number) {
    var address = new Address("10.0.%d.%d".formatted(number / 250, number % 250 + 1), 7400);
    return MapMember.active(new NodeId(number), "node-" + number, "", 1, address);
  }

  private void print(String state) {
    System.out.printf(
        "%7d %10d %s %s%n", map.members().size(), map.partitions().count(), state, measure());
  }

  /// Alternates rounds and reports, as they do in a cluster. Nobody falls silent.
  private String measure() {
    var rounds = new ArrayList<Long>();
    var taken = new ArrayList<Long>();
    long begun = cpuNanos();
    while (rounds.size() < MIN_SAMPLES
        || rounds.size() < MAX_SAMPLES && cpuNanos() - begun < MAX_NANOS) {
      nanos += MapMachine.ROUND.toNanos();
      liveness.forEach(seen -> report(seen.member()));
      rounds.add(timed(() -> take(new Input.Fired<>(new RoundDue(), 0))));
      taken.add(timed(() -> report(map.members().get(rounds.size() % map.members().size()))));
    }
    return "%8.3f %10.3f".formatted(median(rounds), median(taken));
  }

  private static long timed(Runnable work) {
    long begun = cpuNanos();
    work.run();
    return cpuNanos() - begun;
  }

  /// Processor time, so that other processes do not count.
  private static long cpuNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }

  private static double median(List<Long> samples) {
    long[] sorted = samples.stream().mapToLong(Long::longValue).toArray();
    Arrays.sort(sorted);
    return sorted[sorted.length / 2] / 1e6;
  }

  private void report(MapMember from) {
    var nothing = ReplicaReport.nothing(map.epoch());
    var report = new Report(++reports, nothing, new StoreProgress(1, 1, 0, 0), nonces, "");
    take(new Input.Heard<>(new Peer(from.id(), from.address()), report));
  }

  private void take(Input<MapMessage, MapAlarm> input) {
    steward.on(
        input,
        new Now(nanos, nanos / 1_000_000),
        effect -> {
          if (effect instanceof Effect.Send<?, ?, ?>(_, ReportAnswer answer)) {
            nonces = List.of(answer.nonce());
          }
        });
  }

  @Override
  public List<Liveness> liveness(Now now) {
    return liveness;
  }

  @Override
  public long livenessChanges() {
    return 0;
  }

  @Override
  public Peer peer(NodeId node) {
    return new Peer(node, map.member(node).orElseThrow().address());
  }

  @Override
  public boolean isIsolated() {
    return false;
  }

  @Override
  public StoreProgress store() {
    return new StoreProgress(1, 1, 0, 0);
  }

  @Override
  public ReplicaReport progress() {
    return ReplicaReport.nothing(map.epoch());
  }
}
