package io.trefoil.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.map.protocol.MapPolicy.MajorityLoss;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Outcome;
import io.trefoil.simulation.hardware.LinkQuality;
import io.trefoil.simulation.invariant.Invariants;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.Host.Status;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A node's disk goes back to a time when the council was another one. `-Dtrefoil.seeds=200` runs
/// more seeds than the build does.
@Tag("simulation")
class OldCouncilsTest {

  private static final Key KEY = new Key("key");
  private static final Duration SOON = Duration.ofSeconds(90);

  /// Quick, so that a partition goes on with a survivor within seconds.
  private static final MapPolicy QUICK =
      new MapPolicy(
          Duration.ofSeconds(4),
          Duration.ofSeconds(1),
          Duration.ofSeconds(2),
          MajorityLoss.SURVIVOR,
          Duration.ofSeconds(4),
          64);

  static LongStream seeds() {
    return Seeds.some(3);
  }

  /// When the disk was copied, the node was the whole cluster. It knows no other node.
  @ParameterizedTest
  @MethodSource("seeds")
  void aNodeThatWasTheWholeClusterListensBeforeItServes(long seed) {
    Cluster cluster = founded(WorldSettings.of(seed, 3), 1);
    put(cluster, 0, "old");
    cluster.world.apply(new Fault.Copy(0));
    join(cluster, 1);
    join(cluster, 2);
    awaitStable(cluster, 3);
    put(cluster, 0, "new");

    cluster.world.apply(new Fault.Restore(0));
    var answers = new ArrayList<Optional<Outcome>>();
    while (cluster.world.host(0).status() == Status.UP) {
      cluster.begin(0, Cluster.get(KEY), answers);
      cluster.run(Duration.ofMillis(5));
    }

    assertTrue(
        answers.stream().flatMap(Optional::stream).noneMatch(Outcome.Found.class::isInstance));
    awaitStable(cluster, 3);
  }

  /// The other member of the old map has lost its disk, and no other seed is left.
  @ParameterizedTest
  @MethodSource("seeds")
  void aNodeLearnsTheNewMapAlsoIfNobodyIsLeftOfItsOldOne(long seed) {
    Cluster cluster = founded(WorldSettings.of(seed, 3), 1);
    join(cluster, 1);
    awaitStable(cluster, 2);
    cluster.world.apply(new Fault.Copy(0));
    join(cluster, 2);
    awaitStable(cluster, 3);
    cluster.world.apply(new Fault.Wipe(1));
    cluster.run(Duration.ofSeconds(5));
    awaitStable(cluster, 3);

    cluster.world.apply(new Fault.Restore(0));
    cluster.run(Duration.ofSeconds(2));

    awaitStable(cluster, 3);
  }

  /// When the disk was copied, the node was the whole council. The first one that it hears of has
  /// the same old map.
  @ParameterizedTest
  @MethodSource("seeds")
  void aNodeThatWasTheWholeCouncilAlsoWaitsForLateAnswers(long seed) {
    Cluster cluster = founded(WorldSettings.of(seed, 4), 2);
    int whole = steward(cluster);
    cluster.world.apply(new Fault.Copy(whole));
    cluster.crash(1 - whole);
    join(cluster, 2);
    join(cluster, 3);
    cluster.run(Duration.ofSeconds(5));

    cluster.world.apply(new Fault.Restore(whole));
    cluster.world.apply(new Fault.Restart(1 - whole));
    cluster.run(Duration.ofSeconds(20));

    assertEquals(List.of(), cluster.world.violations());
  }

  /// The founder starts again and finds no member of its map. It may not wait for the one that is
  /// gone: nobody else can let the new node in.
  @ParameterizedTest
  @MethodSource("seeds")
  void aFounderGoesOnIfTheSecondNodeHasLostItsDisk(long seed) {
    var waiting =
        new MapPolicy(
            QUICK.evictionDelay(),
            QUICK.seatDelay(),
            QUICK.lease(),
            MajorityLoss.WAIT,
            QUICK.survivorAfter(),
            QUICK.movesAtOnce());
    Cluster cluster = founded(WorldSettings.of(seed, 2).with(waiting), 1);
    put(cluster, 0, "kept");
    join(cluster, 1);

    cluster.crash(0);
    cluster.world.apply(new Fault.Wipe(1));
    cluster.run(Duration.ofSeconds(1));
    cluster.world.apply(new Fault.Restart(0));

    awaitStable(cluster, 2);
    assertEquals(
        Optional.of(Cluster.value("kept")), Cluster.found(cluster.ask(1, Cluster.get(KEY))));
  }

  /// The council grows from one member to three. The node hears of that from the other new one, and
  /// not from the one that remembers its disk.
  @ParameterizedTest
  @MethodSource("seeds")
  void anEarlierMemberIsAwaitedAlsoIfItWasNotFoundYet(long seed) {
    Cluster cluster = founded(WorldSettings.of(seed, 3), 3);
    cluster.world.apply(new Fault.Stop(2, true));
    cluster.await(SOON, "the council has one member", () -> map(cluster, 0).council().size() == 1);
    cluster.run(Duration.ofSeconds(5));
    int whole = steward(cluster);
    int other = 1 - whole;
    cluster.world.apply(new Fault.Copy(other));
    cluster.crash(other);
    cluster.world.apply(new Fault.Restart(other));
    cluster.await(SOON, "it is ready", () -> cluster.node(other).isReady());
    put(cluster, other, "new");

    cluster.run(Duration.ofSeconds(2));
    cluster.world.apply(new Fault.OneWay(whole, other));
    cluster.world.apply(new Fault.OneWay(other, whole));
    cluster.world.apply(new Fault.Restore(other));
    cluster.world.apply(new Fault.Restart(2));
    cluster.run(Duration.ofSeconds(5));
    cluster.world.apply(new Fault.Reconnect());
    cluster.run(Duration.ofSeconds(5));

    awaitStable(cluster, 3);
    put(cluster, other, "newer");
    assertEquals(List.of(), cluster.world.violations());
  }

  /// Two of three members of the council remember nothing of the node, and answer first. Its disk
  /// is needed, so it does not start over.
  @ParameterizedTest
  @MethodSource("seeds")
  void anOutdatedNodeIsStillRefusedAfterItsNextStart(long seed) {
    Cluster cluster = outdated(seed);
    int knowing = steward(cluster);
    int outdated = 1 - knowing;
    cluster.crash(outdated);
    boolean isCut = cluster.random.nextBoolean();
    cluster.world.apply(
        isCut
            ? new Fault.OneWay(knowing, outdated)
            : new Fault.Link(
                knowing,
                outdated,
                LinkQuality.GOOD.taking(Duration.ofMillis(20), Duration.ofMillis(30))));
    cluster.world.apply(new Fault.Restart(outdated));
    cluster.run(Duration.ofSeconds(1));
    cluster.world.apply(new Fault.Reconnect());
    cluster.run(Duration.ofSeconds(20));

    assertFalse(cluster.node(outdated).maps().isConfirmed());
    assertFalse(Cluster.found(cluster.ask(2, Cluster.get(KEY))).isPresent());
  }

  /// Of two nodes, the one that is not the council. Each partition needs both.
  @ParameterizedTest
  @MethodSource("seeds")
  void anOutdatedNodeOfTwoStartsOver(long seed) {
    Cluster cluster = founded(WorldSettings.of(seed, 2), 2);
    int outdated = 1 - steward(cluster);
    put(cluster, outdated, "old");
    cluster.world.apply(new Fault.Copy(outdated));
    put(cluster, outdated, "new");
    cluster.run(Duration.ofSeconds(5));

    cluster.world.apply(new Fault.Restore(outdated));

    cluster.run(Duration.ofSeconds(5));
    awaitStable(cluster, 2);
    assertEquals(
        Optional.of(Cluster.value("new")), Cluster.found(cluster.ask(outdated, Cluster.get(KEY))));
  }

  /// The only member that remembers a later state is down for longer than it takes to replace it.
  @ParameterizedTest
  @MethodSource("seeds")
  void anObjectionOutlastsACrashOfTheMemberThatMadeIt(long seed) {
    Cluster cluster = outdated(seed);
    int knowing = steward(cluster);

    cluster.crash(knowing);
    cluster.run(Duration.ofSeconds(15));
    assertFalse(Cluster.found(cluster.ask(2, Cluster.get(KEY))).isPresent());

    cluster.world.apply(new Fault.Restart(knowing));
    cluster.run(Duration.ofSeconds(5));
    assertFalse(Cluster.found(cluster.ask(2, Cluster.get(KEY))).isPresent());
    assertTrue(map(cluster, 2).council().contains(cluster.world.host(knowing).id()));
  }

  /// The only member that remembers a later state has lost its disk. Nobody else objects, and the
  /// node's copy is the only one.
  @ParameterizedTest
  @MethodSource("seeds")
  void anObjectionEndsWithTheMemberThatMadeIt(long seed) {
    Cluster cluster = outdated(seed);

    int knowing = steward(cluster);
    cluster.world.apply(new Fault.Wipe(knowing));
    cluster.run(Duration.ofSeconds(30));
    var giveUp = new Command.GiveUp(1, cluster.world.host(knowing).name());
    cluster.world.tell(cluster.world.host(2), new Notice.Commanded(giveUp));

    awaitStable(cluster, 4);
  }

  /// A node that is alone with a deleted key's old value, and knows that its disk is outdated.
  private static Cluster outdated(long seed) {
    Cluster cluster = founded(WorldSettings.of(seed, 4), 2);
    int knowing = steward(cluster);
    int outdated = 1 - knowing;
    put(cluster, outdated, "old");
    cluster.world.apply(new Fault.Copy(outdated));
    assertInstanceOf(Outcome.Done.class, cluster.ask(outdated, Cluster.delete(KEY)));
    cluster.await(SOON, "it is forgotten", () -> Invariants.areTombstonesGone(cluster.world));
    cluster.run(Duration.ofSeconds(2));
    cluster.crash(outdated);
    join(cluster, 2);
    join(cluster, 3);
    cluster.await(SOON, "the council grows", () -> map(cluster, 2).council().size() == 3);
    cluster.run(Duration.ofSeconds(15));
    cluster.world.apply(new Fault.Restore(outdated));
    cluster.await(
        SOON,
        "it has the new map",
        () ->
            cluster.world.host(outdated).status() == Status.UP
                && map(cluster, outdated).council().size() == 3);
    return cluster;
  }

  /// Two machines are restored from the same night. Each finds nothing wrong with the other.
  @ParameterizedTest
  @MethodSource("seeds")
  void twoOldDisksDoNotOutvoteTheThird(long seed) {
    Cluster cluster = founded(WorldSettings.of(seed, 3), 3);
    put(cluster, 0, "old");
    cluster.world.apply(new Fault.Copy(1));
    cluster.world.apply(new Fault.Copy(2));
    assertInstanceOf(Outcome.Done.class, cluster.ask(0, Cluster.delete(KEY)));
    cluster.await(SOON, "it is forgotten", () -> Invariants.areTombstonesGone(cluster.world));
    cluster.run(Duration.ofSeconds(15));

    cluster.world.apply(new Fault.Restore(1));
    cluster.world.apply(new Fault.Restore(2));
    cluster.run(Duration.ofSeconds(20));

    assertFalse(Cluster.found(cluster.ask(0, Cluster.get(KEY))).isPresent());
  }

  /// Two voters are cut off, and their partition goes on without them. Then a council member comes
  /// to their side with a disk from before. It is refused, but they had a majority with its leases.
  @ParameterizedTest
  @MethodSource("seeds")
  void anOutdatedCouncilMemberGrantsNoLeases(long seed) {
    Cluster cluster = founded(WorldSettings.of(seed, 4).with(QUICK), 4);
    awaitStable(cluster, 4);
    List<Integer> council =
        map(cluster, 0).council().stream().map(id -> host(cluster, id)).toList();
    int old = council.get(0);
    int survivor = council.get(1);
    var cut = new TreeSet<>(Set.of(0, 1, 2, 3));
    cut.removeAll(List.of(old, survivor));
    cluster.world.apply(new Fault.Copy(old));
    Key kept = key(each -> cluster.replicas(each).contains(old));
    Key key = key(each -> !cluster.replicas(each).contains(old));
    cluster.ask(old, Cluster.put(kept, "something", new Condition.Always()));
    cluster.run(Duration.ofSeconds(2));
    cluster.world.apply(new Fault.Split(List.of(List.copyOf(cut))));
    var write = Cluster.put(key, "new", new Condition.Always());
    cluster.await(SOON, "it goes on", () -> cluster.ask(survivor, write) instanceof Outcome.Done);

    cluster.world.apply(new Fault.Split(List.of(List.of(survivor))));
    cluster.world.apply(new Fault.Restore(old));
    for (int step = 0; step < 20; step++) {
      cluster.run(Duration.ofMillis(500));
      assertTrue(cut.stream().noneMatch(host -> cluster.node(host).mayVote()));
    }
  }

  /// A cluster of the first hosts; the others do not run yet.
  private static Cluster founded(WorldSettings settings, int founders) {
    var cluster = new Cluster(settings.withSeeds(founders));
    cluster.world.startSeeds();
    awaitStable(cluster, founders);
    return cluster;
  }

  private static void join(Cluster cluster, int host) {
    cluster.world.apply(new Fault.Restart(host));
    cluster.await(
        SOON,
        "it is a member",
        () ->
            cluster
                .node(cluster.anyRunning())
                .map()
                .filter(map -> map.contains(cluster.world.host(host).id()))
                .isPresent());
  }

  private static void awaitStable(Cluster cluster, int members) {
    cluster.await(
        SOON,
        "it is stable",
        () ->
            DataLossGuard.isStable(cluster.world)
                && map(cluster, cluster.anyRunning()).members().size() == members);
    assertEquals(List.of(), cluster.world.violations());
  }

  private static void put(Cluster cluster, int host, String text) {
    var put = Cluster.put(KEY, text, new Condition.Always());
    assertInstanceOf(Outcome.Done.class, cluster.ask(host, put));
  }

  private static Key key(Predicate<Key> which) {
    return IntStream.range(0, 1_000)
        .mapToObj(number -> new Key("key" + number))
        .filter(which)
        .findFirst()
        .orElseThrow();
  }

  private static ClusterMap map(Cluster cluster, int host) {
    return cluster.node(host).map().orElseThrow();
  }

  /// The host of the first council member.
  private static int steward(Cluster cluster) {
    return host(cluster, map(cluster, cluster.anyRunning()).council().getFirst());
  }

  private static int host(Cluster cluster, NodeId id) {
    return cluster.world.hosts().stream()
        .filter(host -> host.id().equals(id))
        .findFirst()
        .orElseThrow()
        .number();
  }
}
