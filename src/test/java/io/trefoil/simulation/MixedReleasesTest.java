package io.trefoil.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.trefoil.core.RuleTest;
import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapWrite;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Peer;
import io.trefoil.core.node.Alarm;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Message;
import io.trefoil.core.node.Write;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.Host.Release;
import io.trefoil.simulation.world.Host.Status;
import io.trefoil.simulation.world.Observer;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// A cluster is upgraded node by node, and back. It works all the time, and no data moves.
@Tag("simulation")
class MixedReleasesTest {

  private static final int OLD = ClusterVersion.NEWEST - 1;
  private static final int NEW = ClusterVersion.NEWEST;
  private static final Key KEY = new Key("key");
  private static final Duration SOON = Duration.ofSeconds(30);
  private static final Duration A_WHILE = Duration.ofSeconds(5);

  private Cluster cluster;

  static List<Long> seeds() {
    return Seeds.some(5).boxed().toList();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void theVersionRisesWithTheLastMemberThatAllowsIt(long seed) {
    found(seed, Rule.ALL, Release.EARLIER, Release.EARLIER, Release.EARLIER, Release.EARLIER);
    List<ReplicaSet> before = map(0).replicaSets();

    replace(0, Release.HOLDING, OLD);
    for (int host = 1; host < 4; host++) {
      replace(host, Release.THIS, OLD);
    }
    for (int host = 3; host >= 0; host--) {
      replace(host, Release.EARLIER, OLD);
    }
    for (int host = 0; host < 4; host++) {
      replace(host, Release.THIS, host < 3 ? OLD : NEW);
    }
    replace(1, Release.HOLDING, NEW);

    assertEquals(before, map(0).replicaSets());
    cluster.assertClean();
  }

  @ParameterizedTest
  @EnumSource
  void aNewClusterBeginsWithTheVersionThatItsSeedsAllow(Release last) {
    found(Seeds.any(), Rule.ALL, Release.THIS, Release.THIS, last);

    assertEquals(1, map(0).epoch());
    int allowed =
        switch (last) {
          case EARLIER, HOLDING -> OLD;
          case THIS -> NEW;
        };
    assertEquals(allowed, map(0).version());
    cluster.assertClean();
  }

  @Test
  void aMemberThatIsAwayHoldsTheVersion() {
    found(Seeds.any(), Rule.ALL, Release.THIS, Release.THIS, Release.HOLDING, Release.THIS);
    cluster.crash(3);
    cluster.run(A_WHILE);
    cluster.world.apply(new Fault.Install(2, Release.THIS));
    cluster.run(A_WHILE.multipliedBy(2));

    replace(3, Release.EARLIER, OLD);
    cluster.assertClean();
  }

  @Test
  void aNodeThatIsTooOldIsRefusedUntilItIsUpgraded() {
    found(Seeds.any(), Rule.ALL, Release.THIS, Release.THIS, Release.THIS);
    cluster.world.apply(new Fault.Install(2, Release.EARLIER));
    assertEquals(Status.DOWN, cluster.world.host(2).status(), "it refuses its disk");

    cluster.world.apply(new Fault.Wipe(2));
    cluster.run(SOON);
    assertEquals(Optional.empty(), cluster.node(2).map());
    assertFalse(cluster.isAlive(0, 2));
    put(0, "without it");

    replace(2, Release.THIS, NEW);
    cluster.assertClean();
  }

  /// The steward proposes the new version just when a council member goes back. That member would
  /// accept and adopt the map without its version.
  @RuleTest(Rule.MARK_VERSIONS)
  void aMemberThatGoesBackTooLateReadsNoNewerMap(Set<Rule> rules) {
    found(Seeds.any(), rules, Release.THIS, Release.THIS, Release.HOLDING);
    List<Host> late = new ArrayList<>();
    onEffect(
        (host, effect) -> {
          if (late.isEmpty() && isNewerVote(effect)) {
            late.add(cluster.world.host((host.number() + 1) % 3));
            var back = new Fault.Install(late.getFirst().number(), Release.EARLIER);
            cluster.world.after(Duration.ZERO, () -> cluster.world.apply(back));
          }
        });
    cluster.world.apply(new Fault.Install(2, Release.THIS));
    cluster.run(SOON);

    cluster.assertClean();
    int old = late.getFirst().number();
    int other = (old + 1) % 3;
    assertEquals(List.of(OLD, NEW), List.of(map(old).version(), map(other).version()));
    assertFalse(cluster.node(old).isReady());
    put(other, "without it");
    replace(old, Release.THIS, NEW);
    cluster.assertClean();
  }

  /// The node would store the content on a disk that the earlier release still opens.
  @Test
  void aNodeTakesNoDataOfAVersionThatItHasNotAdopted() {
    found(Seeds.any(), Rule.ALL, Release.THIS, Release.THIS, Release.HOLDING);
    Host receiver = cluster.world.host(2);
    List<Envelope> requests = new ArrayList<>();
    List<Write> writes = new ArrayList<>();
    onEffect(
        (host, effect) -> {
          if (effect instanceof Effect.Send(Peer to, Envelope sent)
              && to.id().equals(receiver.id())
              && sent.message() instanceof Message.OfRegister) {
            requests.add(sent);
          } else if (host == receiver
              && effect instanceof Effect.Persist(_, Write.OfRegister write)) {
            writes.add(write);
          }
        });
    cluster.world.apply(new Fault.Split(List.of(List.of(2))));
    cluster.begin(0, Cluster.put(KEY, "value", new Condition.Always()), new ArrayList<>());
    cluster.run(Duration.ofMillis(50));
    List<Envelope> missed = List.copyOf(requests);

    missed.forEach(request -> deliver(request, NEW, receiver));
    assertEquals(List.of(), writes);
    missed.forEach(request -> deliver(request, OLD, receiver));
    assertFalse(writes.isEmpty());
  }

  private void deliver(Envelope sent, int version, Host to) {
    Host from =
        cluster.world.hosts().stream()
            .filter(h -> h.id().equals(sent.from()))
            .findAny()
            .orElseThrow();
    var packet =
        new Envelope(
            version,
            sent.cluster(),
            sent.from(),
            sent.run(),
            sent.origin(),
            sent.to(),
            sent.epoch(),
            sent.at(),
            sent.clocks(),
            sent.message());
    cluster.world.inject(to, new Peer(from.id(), from.address()), packet);
    cluster.run(Duration.ofMillis(10));
  }

  private static boolean isNewerVote(Effect<Envelope, Alarm, Write> effect) {
    return effect instanceof Effect.Persist(_, Write.OfMap(MapWrite.CouncilVote vote))
        && vote.version() == NEW;
  }

  private void onEffect(BiConsumer<Host, Effect<Envelope, Alarm, Write>> listener) {
    cluster.world.observe(
        new Observer() {
          @Override
          public void emitted(Host host, Effect<Envelope, Alarm, Write> effect, long nanos) {
            listener.accept(host, effect);
          }
        });
  }

  private void found(long seed, Set<Rule> rules, Release... releases) {
    cluster = new Cluster(WorldSettings.of(seed, releases.length), rules);
    for (Host host : cluster.world.hosts()) {
      cluster.world.setRelease(host, releases[host.number()]);
    }
    cluster.world.startAll();
    cluster.await(SOON, "the cluster is founded", this::isReady);
  }

  /// Gives a host another release. Then all nodes must serve, and have this version.
  private void replace(int host, Release release, int version) {
    cluster.world.apply(new Fault.Install(host, release));
    cluster.await(SOON, "all are ready and see each other", this::isReady);
    cluster.run(A_WHILE);
    String value = release + " at " + host + " after " + cluster.world.nanos();
    put(host, value);
    for (Host reader : cluster.world.hosts()) {
      Outcome read = cluster.ask(reader.number(), Cluster.get(KEY));
      assertEquals(Optional.of(Cluster.value(value)), Cluster.found(read));
      assertEquals(version, map(reader.number()).version(), value);
    }
  }

  private boolean isReady() {
    List<Host> hosts = cluster.world.hosts();
    return hosts.stream().allMatch(host -> host.status() == Status.UP && host.node().isReady())
        && hosts.stream()
            .allMatch(
                host ->
                    hosts.stream().allMatch(each -> cluster.isAlive(host.number(), each.number())));
  }

  private ClusterMap map(int host) {
    return cluster.node(host).map().orElseThrow();
  }

  private void put(int host, String value) {
    var put = Cluster.put(KEY, value, new Condition.Always());
    assertInstanceOf(Outcome.Done.class, cluster.ask(host, put));
  }
}
