package io.trefoil.simulation;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.ClientRequest;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.simulation.hardware.LinkQuality;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// A simulated cluster for work on many keys at a time.
final class BulkCluster {

  static final Duration SOON = Duration.ofSeconds(60);

  final Cluster cluster;
  private long commands;

  /// Starts all hosts, and waits until they are at rest.
  ///
  /// @param first the release of the first host
  BulkCluster(WorldSettings settings, Set<Rule> rules, boolean isClosed, Host.Release first) {
    cluster = new Cluster(settings, rules);
    cluster.world.setAwaitsRestore(cluster.world.host(0), isClosed);
    cluster.world.setRelease(cluster.world.host(0), first);
    cluster.world.startAll();
    cluster.await(
        SOON,
        "all are ready",
        () -> cluster.world.hosts().stream().allMatch(host -> host.node().isReady()));
    cluster.run(Duration.ofSeconds(5));
  }

  /// The outcome; empty if the host is down, or dies first.
  Optional<Outcome> tryAsk(int host, ClientRequest request) {
    List<Optional<Outcome>> answers = new ArrayList<>();
    if (cluster.world.ask(cluster.world.host(host), request, answers::add)) {
      cluster.await(SOON, "an answer", () -> !answers.isEmpty());
    }
    return answers.stream().flatMap(Optional::stream).findFirst();
  }

  Outcome ask(int host, ClientRequest request) {
    return tryAsk(host, request).orElseThrow();
  }

  void put(Key key, String value) {
    change(Cluster.put(key, value, new Condition.Always()));
  }

  void change(Operation change) {
    assertInstanceOf(Outcome.Done.class, ask(0, Request.of(change)));
  }

  Optional<Value> read(int host, Key key) {
    return Cluster.found(
        assertInstanceOf(Outcome.Found.class, ask(host, Request.of(Cluster.get(key)))));
  }

  Register held(int host, Key key) {
    return cluster
        .world
        .host(host)
        .disk()
        .latest(cluster.world.settings().partitions().of(key), key);
  }

  /// Opens the cluster through its first two hosts.
  void open() {
    cluster.await(
        SOON,
        "the cluster is open",
        () -> {
          cluster.world.tell(
              cluster.world.host(0),
              new Notice.Commanded(new Command.Open(++commands, 0, List.of())));
          cluster.run(Duration.ofMillis(200));
          return IntStream.of(0, 1)
              .noneMatch(n -> cluster.node(n).map().orElseThrow().restoreState().isClosed());
        });
  }

  /// Starts a fault that costs no quorum, or changes the members. [Fault.Heal] ends it.
  void disturb() {
    int hosts = cluster.world.hosts().size();
    int host = 1 + cluster.random.nextInt(hosts - 1);
    List<Fault> faults =
        List.of(
            new Fault.Crash(host),
            new Fault.Wipe(host),
            new Fault.OneWay(0, host),
            new Fault.SlowDisk(host, 100),
            new Fault.FullDisk(host, false),
            new Fault.ChangeStatus(hosts - 1, MemberStatus.LEAVING),
            new Fault.Replicate(hosts < 5 ? 3 : 5),
            new Fault.Links(
                new LinkQuality(0.05, 0.2, Duration.ZERO, Duration.ofMillis(30), 0.02)));
    cluster.world.apply(faults.get(cluster.random.nextInt(faults.size())));
  }
}
