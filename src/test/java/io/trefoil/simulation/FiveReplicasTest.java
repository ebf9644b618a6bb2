package io.trefoil.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Event;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.ring.Partitions;
import io.trefoil.simulation.invariant.Invariants;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// With five replicas any two nodes may fail. No client here repeats a request.
@Tag("simulation")
@Tag("slow")
class FiveReplicasTest {

  private static final Duration SOON = Duration.ofSeconds(90);
  private static final int KEYS = 30;

  private final List<Optional<Outcome>> answers = new ArrayList<>();
  private Cluster cluster;
  private int asked;

  @AfterEach
  void noRequestFailedOrWasLost() {
    cluster.await(SOON, "all are answered", () -> answers.size() == asked);
    assertEquals(
        List.of(),
        answers.stream()
            .map(Optional::orElseThrow)
            .filter(o -> !(o instanceof Outcome.Done || o instanceof Outcome.Found))
            .toList(),
        cluster::toString);
    cluster.assertClean();
  }

  /// The load outlasts the leases, the evictions and the change of the council.
  @ParameterizedTest
  @CsvSource({"0,1", "0,2", "0,3", "0,4", "1,2", "1,3", "1,4", "2,3", "2,4", "3,4"})
  void anyTwoOfFiveMayDie(int one, int other) {
    start(5, 5);
    var victims = List.of(one, other);
    load(200, 2, victims);
    victims.forEach(cluster::crash);
    load(400, 5, victims);
    load(500, 100, victims);
    assertEquals(3, cluster.node(cluster.anyRunning()).map().orElseThrow().council().size());
  }

  /// The coordinator has learned to wait long for both, and membership does not help it.
  @Test
  void aChangePassesTwoSlowProposersThatFallSilent() {
    cluster = Cluster.ready(settings(5, 5).with(Duration.ofMillis(300)));
    awaitReplicas(5);
    var key = new Key("key");
    List<Integer> voters = cluster.replicas(key);
    int coordinator = voters.getLast();
    for (int i = 0; i < KEYS; i++) {
      cluster.ask(coordinator, Cluster.put(new Key("slow-" + i), "v", new Condition.Always()));
    }
    voters.forEach(host -> cluster.world.apply(new Fault.SlowDisk(host, 0.1)));
    voters.subList(0, 2).forEach(host -> cluster.world.apply(new Fault.OneWay(coordinator, host)));
    assertInstanceOf(
        Outcome.Done.class,
        cluster.ask(coordinator, Cluster.put(key, "v", new Condition.Always())));
  }

  @Test
  void twoDisksMayBeLostAtOnce() {
    start(5, 5);
    var victims = List.of(0, 4);
    load(200, 5, victims);
    victims.forEach(host -> cluster.world.apply(new Fault.Wipe(host)));
    load(200, 50, victims);
    awaitReplicas(5);
  }

  @Test
  void twoDamagedReplicasOfAPartitionAreRebuilt() {
    start(5, 5);
    load(200, 5, List.of());
    cluster.run(Duration.ofSeconds(2));
    for (int host : List.of(1, 2)) {
      cluster.crash(host);
      for (int i = 0; i < 5; i++) {
        cluster.world.apply(new Fault.Decay(host));
      }
    }
    cluster.world.startAll();
    cluster.run(Duration.ofSeconds(10));
    awaitReplicas(5);
    load(200, 5, List.of());
  }

  @Test
  void anAdminCommandChangesARunningClusterToFiveReplicasAndBack() {
    start(6, 3);
    for (int replicas : List.of(5, 3)) {
      load(100, 10, List.of());
      cluster.world.apply(new Fault.Replicate(replicas));
      load(500, 10, List.of());
      awaitReplicas(replicas);
    }
    assertEquals(List.of("done", "done"), commandAnswers());
  }

  @Test
  void impossibleNumbersAreRefused() {
    start(4, 3);
    submit(new Fault.Replicate(4), new Fault.Replicate(5));
    assertEquals(
        List.of(
            "a key has 3 replicas, to survive one failure, or 5, to survive two",
            "5 replicas need 5 active members, but the cluster has 4"),
        commandAnswers());
    awaitReplicas(3);
  }

  @Test
  void noMemberOfFiveLeavesOnceFiveReplicasAreRequested() {
    start(5, 3);
    submit(new Fault.Replicate(5), new Fault.ChangeStatus(4, MemberStatus.LEAVING));
    assertTrue(
        commandAnswers().stream()
            .anyMatch(
                text -> text.endsWith("would leave 4 members, but the replication factor is 5")),
        commandAnswers()::toString);
    awaitReplicas(5);
  }

  @Test
  void threeThatAreLeftOfFiveTakeAllReplicasOnlyAfterTheEvictions() {
    start(5, 5);
    List.of(3, 4).forEach(cluster::crash);
    load(100, 100, List.of());
    submit(new Fault.Replicate(3));
    load(100, 300, List.of());
    cluster.world.apply(new Fault.Replicate(3));
    load(200, 20, List.of());
    awaitReplicas(3);
    assertEquals(
        List.of("2 members are away; start them, or wait until they are evicted", "done"),
        commandAnswers());
  }

  private static WorldSettings settings(int nodes, int replicas) {
    return WorldSettings.of(Seeds.any(), nodes)
        .withSeeds(3)
        .with(new Partitions(16))
        .withReplication(replicas);
  }

  private void start(int nodes, int replicas) {
    cluster = Cluster.ready(settings(nodes, replicas));
    awaitReplicas(replicas);
  }

  private void awaitReplicas(int replicas) {
    cluster.await(SOON, "it is stable", () -> DataLossGuard.isStable(cluster.world));
    Invariants.whileStable(cluster.world);
    var map = cluster.node(cluster.anyRunning()).map().orElseThrow();
    map.replicaSets().forEach(set -> assertEquals(replicas, set.all().size()));
  }

  private void load(int requests, int pauseMillis, List<Integer> avoided) {
    for (int i = 0; i < requests; i++, asked++) {
      var key = new Key("key-" + cluster.random.nextInt(KEYS));
      var operation =
          i % 2 == 0 ? Cluster.put(key, "v" + asked, new Condition.Always()) : Cluster.get(key);
      cluster.begin(cluster.anyRunning(host -> !avoided.contains(host)), operation, answers);
      cluster.run(Duration.ofMillis(pauseMillis));
    }
  }

  private void submit(Fault... commands) {
    for (Fault command : commands) {
      cluster.world.apply(command);
      cluster.run(Duration.ofMillis(20));
    }
    cluster.run(Duration.ofSeconds(3));
  }

  private List<String> commandAnswers() {
    return cluster.said.stream()
        .map(Cluster.Said::event)
        .filter(Event.CommandAnswered.class::isInstance)
        .map(event -> ((Event.CommandAnswered) event).refusal().orElse("done"))
        .toList();
  }
}
