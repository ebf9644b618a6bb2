package io.trefoil.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.RuleTest;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Key;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Outcome;
import io.trefoil.simulation.hardware.LinkQuality;
import io.trefoil.simulation.workload.Clients;
import io.trefoil.simulation.workload.Overload;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Clusters whose nodes are slower than their clients.
@Tag("simulation")
class OverloadTest {

  private static final Duration STEP_TIME = Duration.ofNanos(350_000);

  @RuleTest(Rule.LIMIT_CONCURRENCY)
  @Tag("slow")
  void aCrowdGetsAsMuchDoneAsAFewClients(Set<Rule> rules) {
    run(Overload.Shape.EVEN, rules);
  }

  @RuleTest(Rule.SPARE_SLOW_VOTERS)
  @Tag("slow")
  void oneSlowNodeStillServesItsClients(Set<Rule> rules) {
    run(Overload.Shape.ONE_SLOW_NODE, rules);
  }

  @Test
  void aRunThatEndsBeforeItsLastCheckIsAnError() {
    Cluster cluster = ready(3, Rule.ALL);
    var overload = new Overload(Overload.Shape.EVEN, STEP_TIME, 0.9);
    overload.start(new Clients(cluster.world, cluster.history, Cluster.TIMEOUT_MILLIS));
    cluster.run(Duration.ofMillis(100));

    assertEquals(Optional.of("the run ended before its last phase"), overload.check());
  }

  /// The packets to node 0 wait for longer and longer, as in a socket that fills up.
  @RuleTest(Rule.COUNT_ANSWERS_AS_LIFE)
  void aMemberThatAnswersLateIsNotDeclaredDead(Set<Rule> rules) {
    Cluster cluster = ready(3, rules);
    var clients = new Clients(cluster.world, cluster.history, Cluster.TIMEOUT_MILLIS);
    for (int client = 0; client < 8; client++) {
      write(cluster, clients, client, 1 + client % 2, _ -> true, new ArrayList<>());
    }

    for (long millis = 100; millis <= 1_800; millis += 100) {
      Duration delay = Duration.ofMillis(millis);
      cluster.world.apply(new Fault.Link(1, 0, LinkQuality.GOOD.taking(delay, delay)));
      cluster.world.apply(new Fault.Link(2, 0, LinkQuality.GOOD.taking(delay, delay)));
      cluster.run(Duration.ofMillis(300));
    }

    assertEquals(0, cluster.removals(cluster.world.host(0).id()::equals));
  }

  @Test
  void keysWithoutAQuorumDoNotSlowDownHealthyKeys() {
    Cluster cluster = ready(5, Rule.ALL);
    Predicate<Key> isDown = key -> cluster.replicas(key).containsAll(List.of(3, 4));
    var clients = new Clients(cluster.world, cluster.history, Cluster.TIMEOUT_MILLIS);
    List<Outcome> healthy = new ArrayList<>();
    cluster.crash(3);
    cluster.crash(4);
    IntStream.range(0, 8).forEach(i -> write(cluster, clients, i, 0, isDown.negate(), healthy));
    cluster.run(Duration.ofSeconds(4));
    healthy.clear();
    cluster.run(Duration.ofSeconds(2));
    int alone = healthy.size();

    healthy.clear();
    List<Outcome> failed = new ArrayList<>();
    IntStream.range(8, 500).forEach(i -> write(cluster, clients, i, 0, isDown, failed));
    cluster.run(Duration.ofSeconds(2));

    assertTrue(healthy.size() > 0.9 * alone, healthy.size() + " operations after " + alone);
    assertTrue(healthy.stream().allMatch(Outcome.Done.class::isInstance));
    assertTrue(failed.size() > 400, "failed: " + failed.size());
    for (Outcome outcome : failed) {
      assertTrue(outcome instanceof Outcome.NotDone(Outcome.Reason.NoQuorum _), outcome::toString);
    }
  }

  private static void run(Overload.Shape shape, Set<Rule> rules) {
    Cluster cluster = ready(3, rules);
    var overload = new Overload(shape, STEP_TIME, 0.9);
    overload.start(new Clients(cluster.world, cluster.history, Cluster.TIMEOUT_MILLIS));
    cluster.await(
        Duration.ofMinutes(1),
        "the clients finish",
        () -> overload.isDone() || !cluster.world.violations().isEmpty());
    cluster.assertClean();
  }

  private static Cluster ready(int nodes, Set<Rule> rules) {
    return Cluster.ready(WorldSettings.of(Seeds.any(), nodes).inProduction(), rules);
  }

  /// Lets a client write random keys of some kind at one node, one after the other.
  private static void write(
      Cluster cluster,
      Clients clients,
      int client,
      int host,
      Predicate<Key> isWanted,
      List<Outcome> outcomes) {
    Key key;
    do {
      key = new Key("k" + cluster.random.nextInt());
    } while (!isWanted.test(key));
    clients.ask(
        client,
        cluster.world.host(host),
        Cluster.put(key, "v", new Condition.Always()),
        outcome -> {
          outcomes.add(outcome.orElseThrow());
          write(cluster, clients, client, host, isWanted, outcomes);
        });
  }
}
