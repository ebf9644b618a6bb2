package io.trefoil.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.RuleTest;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Key;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.simulation.hardware.LinkQuality;
import io.trefoil.simulation.invariant.Invariants;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.NodeFactory;
import io.trefoil.simulation.world.World;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The time of three nodes after an hour on a bad network, and after their clocks were set. Also
/// what happens while clocks have different speeds.
@Tag("simulation")
class ClusterTimeScenariosTest {

  private static final Condition ALWAYS = new Condition.Always();
  private static final int HOUR_MILLIS = 3_600_000;
  private static final long TTL_MILLIS = 1_800_000;

  static List<LinkQuality> networks() {
    LinkQuality good = LinkQuality.GOOD;
    return List.of(
        good,
        good.losing(0.3),
        good.taking(Duration.ofMillis(260), Duration.ofMillis(300)),
        new LinkQuality(0.1, 0.1, Duration.ZERO, Duration.ofMillis(100), 0.1));
  }

  @ParameterizedTest
  @MethodSource("networks")
  @Tag("slow")
  void anHourOfDelaysAndLossesDoesNotMoveTheTime(LinkQuality quality) {
    var world = start(Rule.ALL);
    world.apply(new Fault.Links(quality));
    world.apply(
        new Fault.Link(0, 1, quality.taking(Duration.ofMillis(150), Duration.ofMillis(160))));
    for (int minute = 0; minute < 60; minute += 10) {
      world.apply(new Fault.Pause(minute % 3));
      world.run(Duration.ofSeconds(5));
      world.apply(new Fault.Resume(minute % 3));
      world.run(Duration.ofMinutes(10));
      assertTrue(Invariants.isTimeRight(world), "after " + minute + " minutes");
    }
    assertEquals(List.of(), world.violations());
  }

  /// The clocks of all machines are an hour slow, and are set one after another. Each node then
  /// finds that the two others disagree. They must not just repeat what it said before.
  @RuleTest(Rule.TELL_OWN_CLOCK)
  void theTimeFollowsTheClocksWhenTheyAreSet(Set<Rule> rules) {
    var world = start(rules);
    for (int host = 0; host < 3; host++) {
      world.apply(new Fault.ClockStep(host, HOUR_MILLIS));
      world.run(Duration.ofMinutes(1));
    }
    world.run(Duration.ofMinutes(5));
    assertTrue(Invariants.isTimeRight(world), "the time is right");
  }

  /// A node that starts knows only the clock of its machine. Before it has heard the others it does
  /// nothing for clients that depends on the time.
  @ParameterizedTest
  @ValueSource(longs = {-HOUR_MILLIS, HOUR_MILLIS})
  void nothingExpiresEarlyAtANodeThatStartsWithAWrongClock(long wrongMillis) {
    var cluster = Cluster.ready(WorldSettings.of(1, 3));
    var old = new Key("old");
    ask(cluster, 1, Cluster.put(old, "old", new Condition.Always()));
    cluster.crash(0);
    cluster.run(Duration.ofSeconds(1));
    cluster.world.apply(new Fault.ClockStep(0, wrongMillis));
    cluster.world.apply(new Fault.Restart(0));
    var written = new ArrayList<Key>();
    for (int i = 0; i < 3_000; i++) {
      var key = new Key("key" + i);
      cluster.world.ask(
          cluster.world.host(0),
          Request.of(Cluster.put(key, "new", new Condition.Always())).expiringAfter(TTL_MILLIS),
          outcome -> {
            if (outcome.orElse(null) instanceof Outcome.Done) {
              written.add(key);
            }
          });
      cluster.world.ask(
          cluster.world.host(0),
          Request.of(Cluster.get(old)),
          outcome ->
              assertFalse(
                  outcome.orElse(null) instanceof Outcome.Found(var record, _)
                      && record.isEmpty()));
      cluster.run(Duration.ofMillis(1));
    }
    cluster.run(Duration.ofSeconds(3));
    assertFalse(written.isEmpty());
    written.add(old);
    List<Key> gone =
        written.stream()
            .filter(key -> Cluster.found(cluster.ask(1, Cluster.get(key))).isEmpty())
            .toList();
    assertEquals(List.of(), gone);
  }

  private static void ask(Cluster cluster, int host, Operation operation) {
    Request request = Request.of(operation).expiringAfter(TTL_MILLIS);
    cluster.world.ask(cluster.world.host(host), request, _ -> {});
    cluster.run(Duration.ofSeconds(1));
  }

  /// All clocks are an hour ahead, and one voter misses a write. Then the clocks are corrected, and
  /// another voter dies. The two that are left have made promises that are an hour ahead, and not
  /// the same ones.
  @Test
  void aKeyFromATimeOfWrongClocksIsReadAndWrittenByAnyTwoVoters() {
    var cluster = Cluster.ready(WorldSettings.of(1, 3));
    var key = new Key("key");
    setClocks(cluster, HOUR_MILLIS);
    assertInstanceOf(Outcome.Done.class, cluster.ask(0, Cluster.put(key, "a", ALWAYS)));
    cluster.run(Duration.ofSeconds(2));
    cluster.world.apply(new Fault.Split(List.of(List.of(1))));
    assertInstanceOf(Outcome.Done.class, cluster.ask(0, Cluster.put(key, "b", ALWAYS)));
    cluster.crash(2);
    cluster.world.apply(new Fault.Reconnect());
    setClocks(cluster, -HOUR_MILLIS);

    assertEquals(Optional.of(Cluster.value("b")), Cluster.found(cluster.ask(0, Cluster.get(key))));
    assertInstanceOf(Outcome.Done.class, cluster.ask(1, Cluster.put(key, "c", ALWAYS)));
    cluster.assertClean();
  }

  /// The second proposer applies a write, and its answers are lost. The key is read and written
  /// again. Then two voters restart. Their clocks are faster than that of the first write's
  /// coordinator, which still repeats it.
  @Test
  void anOverwrittenWriteIsNotRepeatedBecauseClocksHaveAnotherSpeed() {
    var cluster = Cluster.ready(WorldSettings.of(1, 4));
    var key = new Key("key");
    List<Integer> voters = cluster.replicas(key);
    int slow = cluster.anyRunning(host -> !voters.contains(host));
    cluster.world.apply(new Fault.ClockSkew(slow, -100_000));
    for (int voter : voters) {
      cluster.world.apply(new Fault.ClockSkew(voter, 100_000));
      cluster.world.apply(new Fault.OneWay(voter, slow));
    }
    cluster.world.apply(new Fault.OneWay(slow, voters.getFirst()));
    var first = new Request(Cluster.put(key, "first", ALWAYS), Request.Ack.QUORUM, 0, 30_000);
    cluster.world.ask(cluster.world.host(slow), first, _ -> {});
    cluster.run(Duration.ofMillis(500));
    int other = voters.getFirst();
    Outcome seen = cluster.ask(other, Cluster.get(key));
    assertEquals(Optional.of(Cluster.value("first")), Cluster.found(seen));
    assertInstanceOf(Outcome.Done.class, cluster.ask(other, Cluster.put(key, "second", ALWAYS)));

    for (int voter : voters.subList(1, 3)) {
      cluster.crash(voter);
      cluster.world.apply(new Fault.Restart(voter));
    }
    cluster.run(Duration.ofSeconds(15));
    cluster.world.apply(new Fault.Reconnect());
    cluster.run(Duration.ofSeconds(20));

    Outcome last = cluster.ask(other, Cluster.get(key));
    assertEquals(Optional.of(Cluster.value("second")), Cluster.found(last));
  }

  private static void setClocks(Cluster cluster, long millis) {
    for (int host = 0; host < 3; host++) {
      cluster.world.apply(new Fault.ClockStep(host, millis));
    }
    cluster.run(Duration.ofSeconds(10));
  }

  private static World start(Set<Rule> rules) {
    var world = new World(WorldSettings.of(Seeds.any(), 3), NodeFactory.following(rules));
    world.startAll();
    world.run(Duration.ofSeconds(30));
    return world;
  }
}
