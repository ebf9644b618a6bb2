package io.trefoil.simulation.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapMessage;
import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.map.protocol.MapPolicy.MajorityLoss;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.node.Message;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Outcome;
import io.trefoil.simulation.Cluster;
import io.trefoil.simulation.DataLossGuard;
import io.trefoil.simulation.Seeds;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Two of a key's three nodes are away, lost, or started without their volumes.
@Tag("simulation")
class MajorityLossTest {

  private static final Key KEY = new Key("key");
  private static final Duration SOON = Duration.ofSeconds(90);

  /// Longer than every delay of [#POLICY].
  private static final Duration LONG = Duration.ofSeconds(40);

  private static final MapPolicy POLICY =
      new MapPolicy(
          Duration.ofSeconds(6),
          Duration.ofSeconds(2),
          Duration.ofSeconds(4),
          MapPolicy.DEFAULT.onMajorityLoss(),
          Duration.ofSeconds(15),
          512);

  private Cluster cluster;
  private List<Integer> two;
  private int survivor;
  private long commands;

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void byDefaultAKeyWaitsForVolumesThatWereNotMounted(int nodes) {
    found(nodes, POLICY);
    writeWithoutTheSurvivor();

    cluster.world.apply(new Fault.Unmount(two));
    cluster.world.apply(new Fault.Reconnect());
    cluster.run(LONG);
    assertInstanceOf(Outcome.NotDone.class, cluster.ask(survivor, Cluster.get(KEY)));
    two.forEach(host -> cluster.world.apply(new Fault.Remount(host)));

    awaitStable();
    assertTrue(reads(survivor, "last"));
    assertTrue(map().replicaSets().stream().allMatch(set -> set.forced() == 0));
    cluster.assertClean();
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 40})
  void underSurvivorVolumesThatWereNotMountedBringTheirWritesBack(int seconds) {
    found(5, POLICY.with(MajorityLoss.SURVIVOR));
    writeWithoutTheSurvivor();

    cluster.world.apply(new Fault.Unmount(two));
    cluster.world.apply(new Fault.Reconnect());
    cluster.run(Duration.ofSeconds(seconds));
    two.forEach(host -> cluster.world.apply(new Fault.Remount(host)));

    cluster.await(SOON, "the write is back", () -> reads(survivor, "last"));
    assertEquals(List.of(), cluster.world.violations());
  }

  /// The first empty node is admitted, because the other member still runs.
  @ParameterizedTest
  @EnumSource
  void aReplacedMemberBringsItsWritesBack(MajorityLoss choice) {
    found(5, POLICY.with(choice));
    write(survivor, "first");
    List<Integer> others = IntStream.range(0, 5).filter(h -> !two.contains(h)).boxed().toList();
    two.forEach(host -> others.forEach(to -> cluster.world.apply(new Fault.OneWay(host, to))));
    write(two.getFirst(), "last");
    cluster.world.apply(new Fault.Unmount(two.subList(0, 1)));
    cluster.world.apply(new Fault.Reconnect());
    cluster.world.apply(new Fault.SmallPackets(two.getLast(), 0));
    NodeId empty = cluster.world.host(two.getFirst()).id();
    cluster.await(SOON, "it is admitted", () -> map().contains(empty));
    cluster.world.apply(new Fault.Wipe(two.getLast()));
    cluster.world.apply(new Fault.Reconnect());
    cluster.run(Duration.ofSeconds(10));

    cluster.world.apply(new Fault.Remount(two.getFirst()));

    cluster.await(SOON, "the write is back", () -> reads(survivor, "last"));
    assertEquals(List.of(), cluster.world.violations());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void twoOfFiveAreGivenUpAtAnyNode(boolean areRestartedEmpty) {
    found(5, POLICY);
    write(survivor, "first");
    lose(areRestartedEmpty);
    int asked = areRestartedEmpty ? two.getFirst() : survivor;

    assertEquals(Optional.empty(), giveUp(asked, two.getFirst()));
    cluster.run(LONG);
    assertFalse(reads(survivor, "first"), "the other one may still return");
    assertEquals(Optional.empty(), giveUp(asked, two.getLast()));

    awaitStable();
    assertTrue(reads(asked, "first"));
    cluster.assertClean();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void twoOfThreeAreGivenUpAtANodeThatWasRestartedEmpty(boolean haveAnnouncedARestart) {
    found(3, POLICY);
    write(survivor, "first");
    List<NodeId> lost = ids(two);
    if (haveAnnouncedARestart) {
      two.forEach(host -> cluster.world.apply(new Fault.Stop(host, false)));
      cluster.run(Duration.ofSeconds(1));
    }
    lose(true);

    assertEquals(Optional.empty(), force(two.getFirst(), lost));
    assertTrue(cluster.node(two.getFirst()).map().orElseThrow().forced() > 0);

    awaitStable();
    assertTrue(reads(two.getLast(), "first"));
    cluster.assertClean();
  }

  @Test
  void aReplacedMemberIsAwaitedUntilItIsGivenUp() {
    found(5, POLICY.with(MajorityLoss.SURVIVOR));
    lose(true);
    cluster.run(LONG);
    assertEquals(7, map().members().size());

    two.forEach(host -> assertEquals(Optional.empty(), giveUp(survivor, host)));

    awaitStable();
    assertEquals(Optional.of("'n0' is not dead"), giveUp(survivor, 0));
  }

  @Test
  void aForgedCommandForcesNoCouncil() {
    found(3, POLICY);
    lose(false);
    cluster.run(LONG);
    Host last = cluster.world.host(survivor);
    var force = new Message.OfMap(new MapMessage.Force(1, ids(two), 0));
    var packet = last.node().envelope(last.id(), force, last.clock().at(cluster.world.nanos()));

    cluster.world.inject(last, new Peer(last.id(), last.address()), packet);
    cluster.run(Duration.ofSeconds(1));

    assertEquals(0, map().forced());
  }

  /// Of two members, one is the whole council.
  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void theLastNodeGoesOnEvenIfItHasJustBeenRestarted(int nodes) {
    cluster = Cluster.ready(WorldSettings.of(Seeds.any(), nodes).with(POLICY));
    for (Host host : cluster.world.hosts()) {
      survivor = host.id().equals(map().council().getFirst()) ? host.number() : survivor;
    }
    write(survivor, "first");
    List<Integer> others = IntStream.range(0, nodes).filter(h -> h != survivor).boxed().toList();
    IntStream.range(0, nodes).forEach(cluster::crash);
    cluster.world.apply(new Fault.Restart(survivor));

    assertEquals(Optional.empty(), force(survivor, ids(others)));

    cluster.await(SOON, "it serves", () -> reads(survivor, "first"));
    cluster.assertClean();
  }

  @Test
  void nodesThatWaitStopVotingBeforeOthersGoOnWithoutThem() {
    found(5, POLICY.with(MajorityLoss.SURVIVOR));
    for (int host : two) {
      cluster.world.setPolicy(cluster.world.host(host), POLICY.with(MajorityLoss.WAIT));
      cluster.world.apply(new Fault.Install(host, Host.Release.THIS));
    }
    awaitStable();

    cluster.world.apply(new Fault.Split(List.of(two)));
    cluster.run(LONG);

    assertEquals(List.of(true, false), List.of(writes(survivor), writes(two.getFirst())));
    assertEquals(List.of(), cluster.world.violations());
  }

  private void found(int nodes, MapPolicy policy) {
    cluster = Cluster.ready(WorldSettings.of(Seeds.any(), nodes).with(policy));
    awaitStable();
    chooseRoles();
  }

  private void chooseRoles() {
    two = cluster.replicas(KEY).subList(0, 2);
    survivor = cluster.replicas(KEY).getLast();
  }

  private void writeWithoutTheSurvivor() {
    write(survivor, "first");
    two.forEach(host -> cluster.world.apply(new Fault.OneWay(host, survivor)));
    write(two.getFirst(), "last");
  }

  private void lose(boolean areRestartedEmpty) {
    two.forEach(cluster::crash);
    if (areRestartedEmpty) {
      two.forEach(host -> cluster.world.apply(new Fault.Wipe(host)));
    }
    cluster.run(Duration.ofSeconds(3));
  }

  private Optional<String> giveUp(int asked, int host) {
    return answer(asked, new Command.GiveUp(++commands, cluster.world.host(host).name()));
  }

  private Optional<String> force(int asked, List<NodeId> lost) {
    return answer(asked, new Command.ForceCouncil(++commands, lost));
  }

  /// The refusal of a command, if there is one.
  private Optional<String> answer(int asked, Command command) {
    cluster.said.clear();
    cluster.world.tell(cluster.world.host(asked), new Notice.Commanded(command));
    cluster.await(SOON, "it is answered", () -> !answers().isEmpty());
    return answers().getFirst().refusal();
  }

  private List<Event.CommandAnswered> answers() {
    return cluster.said.stream()
        .map(Cluster.Said::event)
        .filter(Event.CommandAnswered.class::isInstance)
        .map(Event.CommandAnswered.class::cast)
        .toList();
  }

  private List<NodeId> ids(List<Integer> hosts) {
    return hosts.stream().map(host -> cluster.world.host(host).id()).toList();
  }

  private ClusterMap map() {
    return cluster.node(survivor).map().orElseThrow();
  }

  private void awaitStable() {
    cluster.await(SOON, "it is stable", () -> DataLossGuard.isStable(cluster.world));
  }

  private void write(int host, String text) {
    var put = Cluster.put(KEY, text, new Condition.Always());
    assertInstanceOf(Outcome.Done.class, cluster.ask(host, put));
  }

  private boolean writes(int host) {
    return cluster.ask(host, Cluster.put(KEY, "at " + host, new Condition.Always()))
        instanceof Outcome.Done;
  }

  private boolean reads(int host, String text) {
    return Cluster.found(cluster.ask(host, Cluster.get(KEY)))
        .equals(Optional.of(Cluster.value(text)));
  }
}
