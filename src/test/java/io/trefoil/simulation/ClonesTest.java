package io.trefoil.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.table.KeyScope;
import io.trefoil.core.model.table.WatchedKeys;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.ListRequest;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.WatchEvent;
import io.trefoil.runtime.view.Readiness;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Machines are cloned with their names and data directories, and started at other addresses. The
/// originals are hosts 0 to 2, and the clone of host n is host n + 3. `-Dtrefoil.seeds=50` runs
/// more seeds than the build does.
@Tag("simulation")
class ClonesTest {

  private static final Key KEY = new Key("key");
  private static final List<Integer> ORIGINALS = List.of(0, 1, 2);
  private static final List<Integer> CLONES = List.of(3, 4, 5);
  private static final Duration SOON = Duration.ofSeconds(90);

  /// Longer than a process at a new address waits for the lease of its predecessor to end.
  private static final Duration A_WHILE = Duration.ofSeconds(20);

  private Cluster cluster;
  private List<MapMember> members;
  private int puts;

  static LongStream seeds() {
    return Seeds.some(2);
  }

  /// How many machines are cloned, and whether the originals write afterwards.
  static Stream<Arguments> clonings() {
    return seeds()
        .boxed()
        .flatMap(
            seed -> IntStream.range(0, 6).mapToObj(i -> Arguments.of(seed, i / 2 + 1, i % 2 == 0)));
  }

  @ParameterizedTest
  @MethodSource("clonings")
  void clonesAreRefusedAndTheOriginalsNoticeNothing(long seed, int count, boolean isOld) {
    found(seed, 3);
    List<Integer> clones = CLONES.subList(0, count);
    cloneTo(clones, cluster.random.nextBoolean() ? CLONES : ORIGINALS);
    if (isOld) {
      write("later");
    }
    long epoch = map().epoch();

    for (int start = 0; start < 3; start++) {
      clones.forEach(this::restart);
      cluster.run(A_WHILE);
      clones.forEach(clone -> assertRefused(clone, "a living member has its name and identity"));
    }

    assertEquals(List.of(), troubleOfOriginals());
    assertEquals(epoch, map().epoch());
    assertOriginalsServe();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void theCloneOfASingleNodeIsRefused(long seed) {
    found(seed, 1);
    cloneTo(List.of(3), List.of(3));

    restart(3);
    cluster.run(A_WHILE);

    assertRefused(3, "a living member has its name and identity");
    assertEquals(List.of(), troubleOfOriginals());
  }

  /// The clones lack nothing, and the originals are away for longer than their leases.
  @ParameterizedTest
  @MethodSource("seeds")
  void refusedClonesDoNotTakeOverWhenTheOriginalsRestart(long seed) {
    found(seed, 3);
    cloneTo(CLONES, ORIGINALS);
    CLONES.forEach(this::restart);
    cluster.run(A_WHILE);

    restartOriginalsSlowly();

    CLONES.forEach(clone -> assertRefused(clone, "a living member has its name and identity"));
    assertOriginalsServe();
  }

  /// Membership takes the clone for the member, with a run that the original is far from.
  @ParameterizedTest
  @MethodSource("clonings")
  void anOriginalThatWasAwayForAMomentGetsItsPlaceBack(long seed, int how, boolean isOld) {
    found(seed, 3);
    cloneTo(List.of(3), ORIGINALS);
    if (isOld) {
      write("later");
    }
    cluster.world.apply(
        List.of(new Fault.Crash(0), new Fault.Stop(0, false), new Fault.Pause(0)).get(how - 1));

    for (int start = 0; start < 10; start++) {
      restart(3);
      cluster.run(Duration.ofMillis(100));
    }
    cluster.run(Duration.ofSeconds(5));
    cluster.world.apply(new Fault.Resume(0));
    cluster.world.apply(new Fault.Restart(0));
    long interruptions = cluster.world.host(0).interruptions();
    cluster.run(A_WHILE);

    assertEquals(interruptions, cluster.world.host(0).interruptions());
    assertRefused(3, "a living member has its name and identity");
    assertOriginalsServe();
  }

  /// The clones have found each other by then, and none of them asks a seed any more.
  @ParameterizedTest
  @MethodSource("seeds")
  void clonesThatReachTheOriginalsLateAreRefusedThen(long seed) {
    found(seed, 3);
    cloneTo(CLONES, CLONES);
    cluster.world.apply(new Fault.Split(List.of(CLONES)));
    CLONES.forEach(this::restart);
    cluster.run(Duration.ofSeconds(8));

    cluster.world.apply(new Fault.Reconnect());
    cluster.run(A_WHILE);

    CLONES.forEach(clone -> assertRefused(clone, "a living member has its name and identity"));
    assertEquals(List.of(), troubleOfOriginals());
    assertOriginalsServe();
  }

  /// Two clones are a majority, and decide maps of their own. They still take the third original
  /// for a member. That two clusters have maps of one epoch is a violation for the simulator.
  @ParameterizedTest
  @MethodSource("seeds")
  void clonesThatHaveBecomeAClusterStayApart(long seed) {
    found(seed, 3);
    List<Integer> clones = List.of(3, 4);
    cloneTo(clones, List.of(2, 3, 4));
    cluster.world.apply(new Fault.Split(List.of(clones)));
    clones.forEach(this::restart);
    var put = Cluster.put(KEY, "of the clones", new Condition.Always());
    cluster.await(SOON, "the clones serve", () -> cluster.ask(3, put) instanceof Outcome.Done);

    cluster.world.apply(new Fault.Reconnect());
    cluster.run(A_WHILE);
    assertEquals(List.of(), troubleOfOriginals());
    cluster.crash(0);
    cluster.run(A_WHILE);
    restart(0);
    cluster.run(A_WHILE);

    assertEquals(members, map().members());
    ORIGINALS.forEach(host -> assertEquals(Optional.of(Cluster.value("first")), read(host)));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void emptiedClonesServeNobodyAndDoNotReplaceRestartingOriginals(long seed) {
    found(seed, 3);
    cloneTo(CLONES, ORIGINALS);
    CLONES.forEach(clone -> cluster.world.apply(new Fault.Wipe(clone)));
    var answers = new ArrayList<Optional<Outcome>>();
    for (int step = 0; step < 500; step++) {
      cluster.begin(3, newPut(), answers);
      cluster.run(Duration.ofMillis(5));
    }
    assertTrue(answers.stream().allMatch(a -> a.orElseThrow() instanceof Outcome.NotDone));
    assertEquals(List.of(), troubleOfOriginals());

    restartOriginalsSlowly();

    CLONES.forEach(clone -> assertRefused(clone, "another member has its name"));
    assertOriginalsServe();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aNamesakeJoinsWhenTheMemberIsEvicted(long seed) {
    found(seed, 3);
    cloneTo(List.of(3), ORIGINALS);
    cluster.world.apply(new Fault.Wipe(3));
    cluster.run(Duration.ofSeconds(5));

    cluster.crash(0);

    Duration limit = cluster.world.settings().policy().evictionDelay().plus(SOON);
    cluster.await(limit, "it has joined", () -> cluster.node(3).isReady());
    assertEquals(Optional.of(Cluster.value("first")), read(3));
  }

  /// A pod and its volume are deleted, and the new pod has the same address or another one.
  @ParameterizedTest
  @MethodSource("seeds")
  void aReplacementIsNotToldToChangeItsName(long seed) {
    found(seed, 3);
    cloneTo(List.of(3), ORIGINALS);

    for (int host : List.of(0, 3)) {
      cluster.crash(0);
      cluster.world.apply(new Fault.Wipe(host));
      cluster.await(
          SOON,
          "it is a member",
          () -> {
            assertFalse(reason(host).contains("another member has its name"), () -> reason(host));
            return cluster.node(host).isReady() && DataLossGuard.isStable(cluster.world);
          });
    }
  }

  @ParameterizedTest
  @MethodSource("clonings")
  void nodesThatMoveKeepTheirIdentities(long seed, int count, boolean isAnnounced) {
    found(seed, 3);
    List<Integer> moving = ORIGINALS.subList(0, count);
    if (isAnnounced) {
      moving.forEach(host -> cluster.world.apply(new Fault.Stop(host, false)));
      cluster.run(Duration.ofSeconds(2));
    }

    moving.forEach(host -> cluster.world.apply(new Fault.Move(host)));
    cluster.run(A_WHILE);

    for (int host : ORIGINALS) {
      Host moved = cluster.world.host(host);
      assertEquals(moved.address(), map().member(moved.id()).orElseThrow().address());
      assertEquals(Optional.of(Cluster.value("first")), read(host));
    }
    assertEquals(
        members.stream().map(MapMember::id).toList(),
        map().members().stream().map(MapMember::id).toList());
    cluster.assertClean();
  }

  private void found(long seed, int nodes) {
    cluster = new Cluster(WorldSettings.of(seed, 6).withSeeds(nodes));
    cluster.world.startSeeds();
    cluster.await(SOON, "it is stable", () -> DataLossGuard.isStable(cluster.world));
    cluster.run(Duration.ofSeconds(2));
    write("first");
    cluster.run(Duration.ofSeconds(15));
    members = map().members();
    cluster.said.clear();
  }

  private void cloneTo(List<Integer> clones, List<Integer> seeds) {
    for (int clone : clones) {
      cluster.world.apply(new Fault.Clone(clone, clone - 3));
      cluster.world.setSeeds(cluster.world.host(clone), seeds);
    }
  }

  private void restart(int host) {
    cluster.crash(host);
    cluster.world.apply(new Fault.Restart(host));
  }

  private void restartOriginalsSlowly() {
    for (int host : ORIGINALS) {
      cluster.world.apply(new Fault.Stop(host, false));
      cluster.run(A_WHILE);
      restart(host);
      cluster.run(Duration.ofSeconds(5));
    }
  }

  private void write(String text) {
    var put = Cluster.put(KEY, text, new Condition.Always());
    assertInstanceOf(Outcome.Done.class, cluster.ask(0, put));
    cluster.run(Duration.ofSeconds(1));
  }

  private Operation newPut() {
    return Cluster.put(KEY, "value " + ++puts, new Condition.Always());
  }

  private Optional<?> read(int host) {
    return Cluster.found(cluster.ask(host, Cluster.get(KEY)));
  }

  private ClusterMap map() {
    return cluster.node(0).map().orElseThrow();
  }

  private String reason(int host) {
    return Readiness.of(cluster.node(host), Optional.empty()).reason();
  }

  private List<Cluster.Said> troubleOfOriginals() {
    return cluster.said.stream()
        .filter(said -> ORIGINALS.contains(said.host()))
        .filter(
            said ->
                said.event() instanceof Event.Replaced
                    || said.event() instanceof Event.IdentityVoid
                    || said.event() instanceof Event.DiskOutdated
                    || said.event() instanceof Event.LeaseLost
                    || said.event() instanceof Event.Isolated)
        .toList();
  }

  private void assertOriginalsServe() {
    assertEquals(members, map().members());
    write("last");
    for (int host : ORIGINALS) {
      assertTrue(cluster.node(host).isReady(), () -> reason(host));
      assertEquals(Optional.of(Cluster.value("last")), read(host));
      for (int other : ORIGINALS) {
        Host peer = cluster.world.host(other);
        assertTrue(cluster.isAlive(host, other));
        assertEquals(
            Optional.of(peer.address()), cluster.node(host).membership().addressOf(peer.id()));
      }
    }
    cluster.assertClean();
  }

  /// It says why, and refuses every kind of request.
  private void assertRefused(int clone, String why) {
    Host host = cluster.world.host(clone);
    assertTrue(reason(clone).contains(why), () -> reason(clone));

    var outcomes = new ArrayList<Optional<Outcome>>();
    cluster.begin(clone, newPut(), outcomes);
    cluster.begin(clone, new Operation.Get(KEY, Consistency.ONE), outcomes);
    var listing = new ListRequest(new KeyScope.WithPrefix(""), Optional.empty(), 10, 1_000, true);
    cluster.world.ask(host, listing, outcomes::add);
    var events = new ArrayList<Optional<WatchEvent>>();
    var keys = new WatchedKeys.One(KEY);
    cluster.world.watch(
        host,
        number -> new Command.Watch(number, keys, Optional.empty(), true, 1_000),
        events::add);
    int said = cluster.said.size();
    cluster.world.tell(host, new Notice.Commanded(new Command.Decommission(1, "n1")));
    cluster.run(Duration.ofMillis(100));

    assertEquals(3, outcomes.size());
    outcomes.forEach(outcome -> assertInstanceOf(Outcome.NotDone.class, outcome.orElseThrow()));
    assertInstanceOf(WatchEvent.Failed.class, events.getFirst().orElseThrow());
    assertTrue(
        cluster.said.stream()
            .skip(said)
            .anyMatch(
                s ->
                    s.event() instanceof Event.CommandAnswered(_, var refusal)
                        && refusal.isPresent()));
  }
}
