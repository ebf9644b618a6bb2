package io.trefoil.simulation.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Outcome;
import io.trefoil.simulation.Cluster;
import io.trefoil.simulation.Seeds;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Nodes that announce a stop for a while: no data moves, and no client notices.
/// `-Dtrefoil.seeds=200` runs more seeds.
@Tag("simulation")
class SafeStopTest {

  private static final Duration AWAY = Duration.ofSeconds(60);

  private long commands;
  private int writes;

  static List<Long> seeds() {
    return Seeds.some(5).boxed().toList();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aRestartingNodeKeepsItsPlaceUntilItsTimeIsOver(long seed) {
    Cluster cluster = Cluster.ready(WorldSettings.of(seed, 5));
    cluster.await(AWAY, "it is stable", () -> isStable(cluster, 0));
    long epoch = cluster.node(0).maps().epoch();
    NodeId stopped = cluster.world.host(4).id();
    stop(cluster, 4);
    cluster.run(AWAY.minusSeconds(2));
    assertEquals(epoch, cluster.node(0).maps().epoch());
    Duration evicted = Duration.ofSeconds(15 + 30);
    cluster.await(evicted, "it is evicted", () -> !isMember(cluster, stopped));
    cluster.assertClean();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aRestartingNodeThatIsBackInTimeMovesNothing(long seed) {
    Cluster cluster = Cluster.ready(WorldSettings.of(seed, 5));
    cluster.await(AWAY, "it is stable", () -> isStable(cluster, 0));
    long epoch = cluster.node(0).maps().epoch();
    stop(cluster, 4);
    cluster.run(AWAY.minusSeconds(10));
    cluster.world.apply(new Fault.Restart(4));
    cluster.await(AWAY, "it is stable again", () -> isStable(cluster, 4));
    cluster.run(AWAY);
    assertEquals(epoch, cluster.node(0).maps().epoch());
    cluster.assertClean();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void threeNodesAreRestartedInTurnUnderLoadWithoutAFailure(long seed) {
    Cluster cluster = Cluster.ready(WorldSettings.of(seed, 3));
    cluster.await(AWAY, "it is stable", () -> isStable(cluster, 0));
    long epoch = cluster.node(0).maps().epoch();
    for (int host = 0; host < 3; host++) {
      int stopping = host;
      int other = (host + 1) % 3;
      cluster.await(AWAY, "it can be spared", () -> isSpared(cluster, other, stopping));
      assertTrue(!isSpared(cluster, other, other), "the next one cannot be spared beside it");
      stop(cluster, stopping);
      write(cluster, other, 10);
      cluster.world.apply(new Fault.Restart(stopping));
      write(cluster, other, 10);
      cluster.await(AWAY, "it is ready", () -> cluster.node(stopping).isReady());
      write(cluster, stopping, 10);
    }
    assertEquals(epoch, cluster.node(0).maps().epoch());
    cluster.assertClean();
  }

  /// The keys of a full node cannot be written while another of their voters is away.
  @ParameterizedTest
  @MethodSource("seeds")
  void aNodeIsNotSparedUntilTheFullDiskOfAnotherHasSpace(long seed) {
    Cluster cluster = stableWithFullDisks(seed, 1);
    assertEquals(
        Optional.of(
            "%d partitions would take no new values; %s has a full disk"
                .formatted(
                    cluster.node(0).map().orElseThrow().replicaSets().size(), name(cluster, 1))),
        answer(cluster, 0, 2).orElseThrow().refusal());

    measure(cluster, 1, 50);
    assertTrue(isSpared(cluster, 0, 2));
    stop(cluster, 2);
    write(cluster, 0, 10);
    cluster.assertClean();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aNodeWithAFullDiskIsSpared(long seed) {
    Cluster cluster = stableWithFullDisks(seed, 1);
    assertTrue(isSpared(cluster, 0, 1));
    stop(cluster, 1);
    write(cluster, 0, 10);
    cluster.assertClean();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void everyNodeCanBeSparedWhileNothingCanBeWrittenAnyway(long seed) {
    for (int host = 0; host < 3; host++) {
      assertTrue(isSpared(stableWithFullDisks(seed, 0, 1), 0, host), "host " + host);
    }
  }

  private static Cluster stableWithFullDisks(long seed, int... full) {
    Cluster cluster = Cluster.ready(WorldSettings.of(seed, 3));
    cluster.await(AWAY, "it is stable", () -> isStable(cluster, 0));
    for (int host : full) {
      measure(cluster, host, 100);
    }
    return cluster;
  }

  private static void measure(Cluster cluster, int host, int usePercent) {
    cluster.world.tell(cluster.world.host(host), new Notice.DiskMeasured(usePercent, false));
    cluster.run(Duration.ofSeconds(3));
  }

  /// Announces that the node will be back, waits until the others know, and stops it.
  private static void stop(Cluster cluster, int host) {
    cluster.world.tell(cluster.world.host(host), new Notice.Restarting(AWAY));
    cluster.run(Duration.ofSeconds(1));
    cluster.crash(host);
  }

  private void write(Cluster cluster, int host, int times) {
    for (int i = 0; i < times; i++) {
      Key key = new Key("key " + cluster.random.nextInt(50));
      Outcome outcome = cluster.ask(host, Cluster.put(key, "v" + ++writes, new Condition.Always()));
      assertInstanceOf(Outcome.Done.class, outcome, cluster::toString);
    }
  }

  private boolean isSpared(Cluster cluster, int asked, int stopping) {
    return answer(cluster, asked, stopping).filter(it -> it.refusal().isEmpty()).isPresent();
  }

  /// Asks a node whether another may be stopped; empty if no answer comes.
  private Optional<Event.CommandAnswered> answer(Cluster cluster, int asked, int stopping) {
    long number = ++commands;
    String name = name(cluster, stopping);
    var command = new Command.PrepareStop(number, name);
    cluster.world.tell(cluster.world.host(asked), new Notice.Commanded(command));
    cluster.run(Duration.ofMillis(700));
    return cluster.said.stream()
        .map(Cluster.Said::event)
        .filter(Event.CommandAnswered.class::isInstance)
        .map(Event.CommandAnswered.class::cast)
        .filter(answer -> answer.number() == number)
        .findFirst();
  }

  private static String name(Cluster cluster, int host) {
    NodeId id = cluster.world.host(host).id();
    return cluster.node(host).map().orElseThrow().member(id).orElseThrow().name();
  }

  private static boolean isMember(Cluster cluster, NodeId node) {
    return cluster.node(0).map().orElseThrow().contains(node)
        && cluster.node(0).map().orElseThrow().replicaSets().stream()
            .anyMatch(set -> set.contains(node));
  }

  private static boolean isStable(Cluster cluster, int host) {
    var maps = cluster.node(host).maps();
    return maps.summary().isStableIn(maps.epoch());
  }
}
