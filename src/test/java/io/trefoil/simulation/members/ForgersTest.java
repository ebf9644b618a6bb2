package io.trefoil.simulation.members;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.RuleTest;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.Peer;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Outcome;
import io.trefoil.simulation.Cluster;
import io.trefoil.simulation.DataLossGuard;
import io.trefoil.simulation.Seeds;
import io.trefoil.simulation.forger.Forger;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A forger sends every node of an unencrypted cluster false claims about one of them, and false
/// maps.
@Tag("simulation")
class ForgersTest {

  private static final int NODES = 4;
  private static final Duration A_WHILE = Duration.ofSeconds(30);

  static LongStream seeds() {
    return Seeds.some(5);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void nobodyIsEvictedAndNoMapIsReplaced(long seed) {
    Cluster cluster = Cluster.ready(WorldSettings.of(seed, NODES));
    cluster.await(A_WHILE, "stable", () -> DataLossGuard.isStable(cluster.world));

    for (int host = 0; host < NODES; host++) {
      cluster.world.apply(new Fault.Forge(host));
      cluster.run(Duration.ofSeconds(5));
    }

    assertTrue(isWell(cluster));
    assertFalse(cluster.said.stream().anyMatch(s -> isFalse(s.event())));
    assertTrue(cluster.said.stream().anyMatch(s -> s.event() instanceof Event.DeathRefuted));
    cluster.assertClean();
  }

  @RuleTest({Rule.ASK_THE_SUBJECT, Rule.ASK_FOR_MAPS, Rule.CHECK_NONCES, Rule.CHECK_SENDERS})
  void liesAboutEachMemberDoNoHarm(Set<Rule> rules) {
    Cluster cluster = Cluster.ready(WorldSettings.of(Seeds.any(), NODES), rules);
    cluster.await(A_WHILE, "stable", () -> DataLossGuard.isStable(cluster.world));
    for (int host = 0; host < NODES; host++) {
      cluster.world.apply(new Fault.Forge(host));
      cluster.run(A_WHILE);
      assertTrue(isWell(cluster), "the same members are active, and take writes");
    }
  }

  /// He numbered his answers like the reports of a node that has not sent many.
  @ParameterizedTest
  @MethodSource("seeds")
  void nobodyGetsALeaseFromAForger(long seed) {
    Cluster cluster = Cluster.ready(WorldSettings.of(seed, NODES));
    cluster.world.apply(new Fault.Split(List.of(List.of(0))));

    for (int second = 0; second < 15; second++) {
      cluster.world.hosts().stream().skip(1).forEach(host -> answer(cluster, host));
      cluster.run(Duration.ofSeconds(1));
    }

    assertFalse(cluster.node(0).mayVote());
  }

  private static void answer(Cluster cluster, Host as) {
    var peer = new Peer(as.id(), as.address());
    new Forger(WorldSettings.CLUSTER, peer, as.name(), 1)
        .answers(100)
        .forEach(answer -> cluster.world.inject(cluster.world.host(0), peer, answer));
  }

  /// Whether an event says that a node left, or that a fifth one is there.
  private static boolean isFalse(Event event) {
    return event instanceof Event.MemberChanged(_, var name, _, var state)
        && (state == MemberState.LEFT || name.equals("ghost"));
  }

  private static boolean isWell(Cluster cluster) {
    return cluster.world.hosts().stream().allMatch(host -> host.machine().isPresent())
        && cluster.world.hosts().stream().allMatch(host -> isWell(cluster, host));
  }

  private static boolean isWell(Cluster cluster, Host host) {
    var node = cluster.node(host.number());
    return node.isReady()
        && node.map().orElseThrow().members().size() == NODES
        && node.map().orElseThrow().members().stream()
            .allMatch(member -> member.status() == MemberStatus.ACTIVE)
        && cluster.world.hosts().stream()
            .filter(other -> other != host)
            .allMatch(other -> cluster.isAlive(host.number(), other.number()))
        && writes(cluster, host);
  }

  private static boolean writes(Cluster cluster, Host host) {
    var put = Cluster.put(new Key("key " + host), "value", new Condition.Always());
    return cluster.ask(host.number(), put) instanceof Outcome.Done;
  }
}
