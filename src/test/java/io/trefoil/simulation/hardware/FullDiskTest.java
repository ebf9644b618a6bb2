package io.trefoil.simulation.hardware;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Notice;
import io.trefoil.core.model.HiddenKeys;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.OperationList;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.simulation.Cluster;
import io.trefoil.simulation.Seeds;
import io.trefoil.simulation.invariant.Invariants;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Nodes whose disks are full. `-Dtrefoil.seeds=200` runs more seeds.
@Tag("simulation")
class FullDiskTest {

  private static final Duration SOON = Duration.ofSeconds(2);
  private static final Condition ALWAYS = new Condition.Always();

  static List<Long> seeds() {
    return Seeds.some(5).boxed().toList();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void withTwoFullDisksOfThreeNothingIsWrittenButAllIsReadAndDeleted(long seed) {
    Cluster cluster = Cluster.ready(WorldSettings.of(seed, 3));
    fill(cluster, 100, false, 0, 1);

    for (int host = 0; host < 3; host++) {
      Key key = new Key("key " + host);
      Outcome refused = cluster.ask(host, Cluster.put(key, "new", ALWAYS));
      assertEquals(Set.of(id(cluster, 0), id(cluster, 1)), fullNodes(refused));
      assertInstanceOf(Outcome.Found.class, cluster.ask(host, get(key)));
    }
    cluster.assertClean();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void valuesAreDeletedOnFullDisksAndWrittenAgainWhenThereIsSpace(long seed) {
    Cluster cluster = Cluster.ready(WorldSettings.of(seed, 3));
    Key key = new Key("key");
    assertInstanceOf(Outcome.Done.class, cluster.ask(0, Cluster.put(key, "old", ALWAYS)));
    fill(cluster, 100, true, 0, 1, 2);

    var delete = new Operation.Delete(key, new Condition.Present());
    assertInstanceOf(Outcome.Done.class, cluster.ask(1, delete));
    assertInstanceOf(Outcome.NotDone.class, cluster.ask(1, Cluster.put(key, "refused", ALWAYS)));
    cluster.await(
        Duration.ofMinutes(2),
        "the tombstone is forgotten",
        () -> Invariants.areTombstonesGone(cluster.world));
    fill(cluster, 50, false, 0, 1, 2);

    assertInstanceOf(Outcome.Done.class, cluster.ask(2, Cluster.put(key, "new", ALWAYS)));
    cluster.assertClean();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void oneFullDiskStopsNoWriteAndHoldsNoNewValue(long seed) {
    Cluster cluster = Cluster.ready(WorldSettings.of(seed, 3));
    fill(cluster, 100, true, 2);

    for (int host = 0; host < 3; host++) {
      Key key = new Key("key " + host);
      assertInstanceOf(Outcome.Done.class, cluster.ask(host, Cluster.put(key, "new", ALWAYS)));
      var found = assertInstanceOf(Outcome.Found.class, cluster.ask(host, get(key)));
      assertEquals("new", new String(found.record().orElseThrow().value().orElseThrow().bytes()));
      var inspected = cluster.ask(host, new Operation.Inspect(key));
      assertEquals(Set.of(id(cluster, 0), id(cluster, 1)), holders(inspected));
    }
    fill(cluster, 50, false, 2);
    cluster.await(Duration.ofMinutes(2), "all have it", () -> hasSettled(cluster));
    cluster.assertClean();
  }

  /// A value that only one voter has stored could not be completed. Then reads would fail too.
  @ParameterizedTest
  @MethodSource("seeds")
  void withOneFullDiskAndOneDeadNodeNothingIsWrittenButAllIsRead(long seed) {
    Cluster cluster = Cluster.ready(WorldSettings.of(seed, 3));
    Key key = new Key("key");
    assertInstanceOf(Outcome.Done.class, cluster.ask(0, Cluster.put(key, "old", ALWAYS)));
    fill(cluster, 100, true, 1);
    cluster.crash(2);
    cluster.await(
        Duration.ofSeconds(10),
        "both have noticed it",
        () -> !cluster.isAlive(0, 2) && !cluster.isAlive(1, 2));

    for (int host = 0; host < 2; host++) {
      Outcome refused = cluster.ask(host, Cluster.put(key, "new " + host, ALWAYS));
      assertInstanceOf(Outcome.Found.class, cluster.ask(host, get(key)));
      assertEquals(Set.of(id(cluster, 1)), fullNodes(refused));
    }
    cluster.assertClean();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void whatAFullDiskHasMissedCanBeReadAndDeletedBesideADeadNode(boolean isCritical) {
    Cluster cluster = Cluster.ready(WorldSettings.of(Seeds.any(), 3).inProduction());
    cluster.world.tell(cluster.world.host(2), new Notice.DiskMeasured(100, true, isCritical));
    cluster.run(SOON);
    List<Key> keys = IntStream.range(0, 12).mapToObj(i -> new Key("k" + i)).toList();
    keys.forEach(
        key ->
            assertInstanceOf(Outcome.Done.class, cluster.ask(0, Cluster.put(key, "new", ALWAYS))));
    cluster.run(Duration.ofSeconds(3));
    cluster.crash(1);
    cluster.run(Duration.ofSeconds(3));

    for (Key key : keys) {
      Outcome read = cluster.ask(cluster.anyRunning(), get(key));
      assertEquals(Optional.of(Cluster.value("new")), Cluster.found(read), key + ": " + read);
    }
    assertInstanceOf(Outcome.Done.class, cluster.ask(0, Cluster.delete(keys.getLast())));
    Outcome both =
        cluster.ask(
            0,
            new OperationList(
                keys.subList(0, 2).stream().map(Cluster::delete).map(Request::of).toList()));
    if (isCritical) {
      assertEquals(Set.of(id(cluster, 2)), fullNodes(both));
    } else {
      assertInstanceOf(Outcome.Transacted.class, both);
      assertInstanceOf(
          Outcome.Done.class,
          cluster.ask(0, Cluster.put(new Key(HiddenKeys.CURSORS + 1), "k", ALWAYS)));
    }
  }

  @Test
  void onFullDisksALifeCanBeShortenedButNotLengthened() {
    Cluster cluster = Cluster.ready(WorldSettings.of(Seeds.any(), 3));
    Key key = new Key("key");
    cluster.ask(0, Cluster.put(key, "old", ALWAYS));
    fill(cluster, 100, true, 0, 1, 2);
    var expire = new Operation.Expire(key, new Condition.Present());
    List<Optional<Outcome>> answers = new ArrayList<>();

    for (long ttlMillis : List.of(60_000L, 90_000L)) {
      cluster.world.ask(
          cluster.world.host(0), Request.of(expire).expiringAfter(ttlMillis), answers::add);
      cluster.run(SOON);
    }

    assertInstanceOf(Outcome.Done.class, answers.get(0).orElseThrow());
    assertEquals(3, fullNodes(answers.get(1).orElseThrow()).size());
  }

  @Test
  void exhaustedDisksTakeAFewValuesAtOnceAndMoreOnlySlowly() {
    Cluster cluster = Cluster.ready(WorldSettings.of(Seeds.any(), 3));
    List<Key> keys = IntStream.range(0, 40).mapToObj(i -> new Key("k" + i)).toList();
    keys.forEach(key -> cluster.ask(0, Cluster.put(key, "v".repeat(100_000), ALWAYS)));
    fill(cluster, 100, true, 0, 1, 2);
    List<Optional<Outcome>> answers = new ArrayList<>();

    for (Key key : keys) {
      Request expire = Request.of(new Operation.Expire(key, new Condition.Present()));
      cluster.world.ask(cluster.world.host(0), expire.expiringAfter(60_000), answers::add);
    }
    cluster.run(Duration.ofMillis(100));

    assertTrue(answers.size() >= 5 && answers.size() <= 25, answers.size() + " were taken");
  }

  private static void fill(Cluster cluster, int usePercent, boolean isExhausted, int... hosts) {
    for (int host : hosts) {
      var notice = new Notice.DiskMeasured(usePercent, isExhausted);
      cluster.world.tell(cluster.world.host(host), notice);
    }
    cluster.run(SOON);
  }

  private static Operation get(Key key) {
    return new Operation.Get(key, Consistency.LINEARIZABLE);
  }

  private static Set<NodeId> fullNodes(Outcome outcome) {
    var notDone = assertInstanceOf(Outcome.NotDone.class, outcome);
    return Set.copyOf(assertInstanceOf(Outcome.Reason.DiskFull.class, notDone.reason()).full());
  }

  private static Set<NodeId> holders(Outcome outcome) {
    return assertInstanceOf(Outcome.Inspected.class, outcome).replicaStates().stream()
        .filter(state -> state.record().isPresent())
        .map(state -> state.node())
        .collect(Collectors.toSet());
  }

  private static boolean hasSettled(Cluster cluster) {
    return cluster.node(0).registers().pendingKeys() == 0
        && cluster.node(1).registers().pendingKeys() == 0;
  }

  private static NodeId id(Cluster cluster, int host) {
    return cluster.world.host(host).id();
  }
}
