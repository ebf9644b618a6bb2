package io.trefoil.simulation.lab;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.Value;
import io.trefoil.core.node.Node;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.ring.Partitions;
import io.trefoil.core.stabilization.protocol.CopyPolicy;
import io.trefoil.simulation.DataLossGuard;
import io.trefoil.simulation.hardware.LinkQuality;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.NodeFactory;
import io.trefoil.simulation.world.World;
import io.trefoil.simulation.world.WorldSettings;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/// Measures the whole store: nodes start, keys are written, one node crashes, and its replicas are
/// replaced. Virtual nodes and times are the product's defaults.
final class StoreTrial {

  private static final int SEEDS = 3;
  private static final int WRITERS = 500;
  private static final Duration SLICE = Duration.ofMillis(250);
  private static final Duration LIMIT = Duration.ofMinutes(30);

  private final World world;
  private final RandomGenerator random;
  private final int keys;
  private int begun;
  private int ended;
  private int notDone;

  private StoreTrial(long seed, int nodes, int keys, int partitions) {
    this.keys = keys;
    this.world =
        new World(
            new WorldSettings(
                seed,
                nodes,
                Math.min(SEEDS, nodes),
                LinkQuality.GOOD,
                Duration.ofMillis(2),
                new Partitions(partitions),
                ClusterMap.DEFAULT_REPLICATION,
                ClusterMap.DEFAULT_VIRTUAL_NODES,
                MapPolicy.DEFAULT,
                CopyPolicy.DEFAULT,
                false),
            NodeFactory.following(Rule.ALL));
    this.random = world.streams().stream("trial");
  }

  /// Runs a trial.
  ///
  /// @param nodes 4 or more, because one crashes and three must remain
  /// @param keys 1 or more
  /// @param partitions a power of two
  static StoreRow run(long seed, int nodes, int keys, int partitions) {
    return new StoreTrial(seed, nodes, keys, partitions).run();
  }

  private StoreRow run() {
    int nodes = world.hosts().size();
    world.startAll();
    Optional<Duration> whole = await(this::isStable);
    write();
    world.run(Duration.ofSeconds(5));
    double peak = peakToMean();
    world.apply(new Fault.Crash(random.nextInt(nodes)));
    Optional<Duration> repaired = await(this::isStable);
    world.run(Duration.ofSeconds(5));
    int wrong = wrongReplicas();
    return new StoreRow(
        whole,
        notDone,
        peak,
        repaired,
        wrong,
        world.running().stream().mapToLong(host -> host.disk().keys()).sum() - replicas());
  }

  private Optional<Duration> await(BooleanSupplier holds) {
    long since = world.nanos();
    do {
      if (world.nanos() - since > LIMIT.toNanos()) {
        return Optional.empty();
      }
      world.run(SLICE);
    } while (!holds.getAsBoolean());
    return Optional.of(Duration.ofNanos(world.nanos() - since));
  }

  /// Whether the map's members are the running nodes, and all of them know the same map and are
  /// ready.
  private boolean isStable() {
    return DataLossGuard.isStable(world)
        && world.running().stream().map(Host::node).allMatch(Node::isReady);
  }

  private void write() {
    for (int writer = 0; writer < Math.min(WRITERS, keys); writer++) {
      writeNext();
    }
    assertTrue(await(() -> ended == keys).isPresent(), "some writes never ended");
  }

  private void writeNext() {
    if (begun == keys) {
      return;
    }
    Key key = key(begun++);
    Value value = Value.of(("value of " + key).getBytes(StandardCharsets.UTF_8));
    List<Host> running = world.running();
    world.ask(
        running.get(random.nextInt(running.size())),
        Request.of(new Operation.Put(key, value, new Condition.Always())),
        outcome -> {
          ended++;
          notDone += outcome.filter(end -> end instanceof Outcome.Done).isPresent() ? 0 : 1;
          writeNext();
        });
  }

  private double peakToMean() {
    var counts = world.running().stream().mapToInt(host -> host.disk().keys()).summaryStatistics();
    return counts.getMax() / counts.getAverage();
  }

  private int wrongReplicas() {
    ClusterMap map = world.running().getFirst().node().map().orElseThrow();
    Map<NodeId, Host> hosts = new LinkedHashMap<>();
    world.running().forEach(host -> hosts.put(host.id(), host));
    int wrong = 0;
    for (int number = 0; number < keys; number++) {
      int partition = map.partitions().of(key(number));
      Key key = key(number);
      long different =
          map.replicaSet(partition).all().stream()
              .map(id -> hosts.get(id).disk().latest(partition, key))
              .map(Register::accepted)
              .distinct()
              .count();
      boolean there =
          hosts
              .get(map.replicaSet(partition).all().getFirst())
              .disk()
              .latest(partition, key)
              .record()
              .isPresent();
      wrong += different == 1 && there ? 0 : 1;
    }
    return wrong;
  }

  private long replicas() {
    return (long) keys * ClusterMap.DEFAULT_REPLICATION;
  }

  private static Key key(int number) {
    return new Key("key-" + number);
  }
}
