package io.trefoil.core.map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Event;
import io.trefoil.core.map.MapNetwork.Site;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.Growth;
import io.trefoil.core.map.protocol.Liveness.Presence;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.ring.ReplicaSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What an operator can do about members and the council, from any node.
final class OperatorTest {

  @Test
  void aMemberThatIsToLeaveHandsOverWhatItHolds() {
    var network = network(4);
    network.site(4).command(new Command.Decommission(1, "node-2"));
    network.run(10_000);
    assertTrue(network.site(4).events.contains(new Event.CommandAnswered(1, Optional.empty())));
    var map = map(network.site(1));
    assertEquals(MemberStatus.LEAVING, map.member(network.site(2).id).orElseThrow().status());
    assertTrue(map.replicaSets().stream().noneMatch(s -> s.contains(network.site(2).id)));
    assertFalse(map.council().contains(network.site(2).id));
  }

  @Test
  void itMayStayAfterAll() {
    var network = network(4);
    network.site(4).command(new Command.Decommission(1, "node-2"));
    network.run(10_000);
    network.site(3).command(new Command.Recommission(1, "node-2"));
    network.run(10_000);
    assertTrue(network.site(3).events.contains(new Event.CommandAnswered(1, Optional.empty())));
    var map = map(network.site(1));
    assertEquals(MemberStatus.ACTIVE, map.member(network.site(2).id).orElseThrow().status());
    assertTrue(map.replicaSets().stream().anyMatch(s -> s.contains(network.site(2).id)));
  }

  /// The nodes that the operator asked repeat both admin commands until a map fulfils them.
  @ParameterizedTest
  @ValueSource(ints = {3, 4})
  void anAdminCommandThatWasTakenBackAtOnceIsNotCarriedOut(int askedLast) {
    var network = network(4);
    network.site(4).command(new Command.Decommission(1, "node-2"));
    network.site(askedLast).command(new Command.Recommission(2, "node-2"));
    network.run(10_000);
    assertTrue(
        network.site(askedLast).events.contains(new Event.CommandAnswered(2, Optional.empty())));
    var refusal = "another command about 'node-2' came later";
    assertTrue(network.site(4).events.contains(new Event.CommandAnswered(1, Optional.of(refusal))));
    var member = map(network.site(1)).member(network.site(2).id).orElseThrow();
    assertEquals(MemberStatus.ACTIVE, member.status());
  }

  /// Its replicas take long to move, and its machine restarts meanwhile.
  @Test
  void aLeavingMemberThatWasAwayGoesOnLeaving() {
    var network = network(4);
    network.sites.forEach(site -> site.behind = List.of(0, 1, 2, 3, 4, 5, 6, 7));
    network.site(4).command(new Command.Decommission(1, "node-2"));
    network.run(5_000);
    network.site(2).crash();
    network.run(40_000);
    network.site(2).start();
    network.run(10_000);
    var member = map(network.site(1)).member(network.site(2).id).orElseThrow();
    assertEquals(MemberStatus.LEAVING, member.status());
  }

  @Test
  void aMemberNeededForThreeReplicasCannotLeave() {
    var network = network(3);
    network.site(2).command(new Command.Decommission(7, "node-1"));
    network.run(2_000);
    var refusal = "removing 'node-1' would leave 2 members, but the replication factor is 3";
    assertTrue(network.site(2).events.contains(new Event.CommandAnswered(7, Optional.of(refusal))));
  }

  @Test
  void anUnknownNameIsRefused() {
    var network = network(3);
    network.site(2).command(new Command.Decommission(7, "node-9"));
    network.run(2_000);
    var refusal = "no member is called 'node-9'";
    assertTrue(network.site(2).events.contains(new Event.CommandAnswered(7, Optional.of(refusal))));
  }

  /// The node that the operator asked repeats the admin command until a map says so.
  @Test
  void anAdminCommandOutlivesTheStewardThatTookIt() {
    var network = network(5);
    var steward = steward(network);
    var asked = others(network, steward).getLast();
    asked.command(new Command.Decommission(1, "node-2"));
    network.run(2);
    steward.crash();
    network.run(10_000);
    assertTrue(asked.events.contains(new Event.CommandAnswered(1, Optional.empty())));
    assertEquals(
        MemberStatus.LEAVING, map(asked).member(network.site(2).id).orElseThrow().status());
  }

  /// Nobody wants it any more when the council has its majority again.
  @Test
  void anAdminCommandThatWasGivenUpIsNotCarriedOutLater() {
    var network = network(4);
    var steward = steward(network);
    var council = map(steward).council();
    var voters = others(network, steward).stream().filter(s -> council.contains(s.id)).toList();
    var outside = others(network, steward).stream().filter(s -> !council.contains(s.id)).toList();
    voters.forEach(Site::crash);
    var name = map(steward).member(outside.getFirst().id).orElseThrow().name();
    steward.command(new Command.Decommission(1, name));
    network.run(40_000);
    var refusal = "the steward did not confirm it within 30 s";
    assertTrue(steward.events.contains(new Event.CommandAnswered(1, Optional.of(refusal))));
    voters.forEach(Site::start);
    network.run(20_000);
    var member = map(steward).member(outside.getFirst().id).orElseThrow();
    assertEquals(MemberStatus.ACTIVE, member.status());
  }

  /// Two of three voters of some partitions are dead. The others wait for them.
  @Test
  void partitionsDoNotWaitForMembersThatAreGivenUp() {
    var network = network(5);
    var asked = steward(network);
    var dead = others(network, asked).subList(0, 2);
    asked.command(new Command.GiveUp(1, name(network, dead.getFirst())));
    network.run(1_000);
    var refusal = "'" + name(network, dead.getFirst()) + "' is not dead";
    assertTrue(asked.events.contains(new Event.CommandAnswered(1, Optional.of(refusal))));
    dead.forEach(Site::crash);
    network.run(60_000);
    assertTrue(map(asked).replicaSets().stream().anyMatch(s -> isWaiting(s, dead)));
    asked.command(new Command.GiveUp(2, name(network, dead.getFirst())));
    asked.command(new Command.GiveUp(3, name(network, dead.getLast())));
    network.run(30_000);
    assertTrue(asked.events.contains(new Event.CommandAnswered(2, Optional.empty())));
    assertTrue(asked.events.contains(new Event.CommandAnswered(3, Optional.empty())));
    assertTrue(map(asked).replicaSets().stream().noneMatch(s -> isWaiting(s, dead)));
  }

  private static boolean isWaiting(ReplicaSet set, List<Site> dead) {
    return dead.stream().allMatch(site -> set.old().contains(site.id));
  }

  private static String name(MapNetwork network, Site site) {
    return "node-" + (network.sites.indexOf(site) + 1);
  }

  private static Site steward(MapNetwork network) {
    var id = network.site(1).machine.flatMap(MapMachine::steward).orElseThrow();
    return network.sites.stream().filter(site -> site.id.equals(id)).findFirst().orElseThrow();
  }

  private static List<Site> others(MapNetwork network, Site site) {
    return network.sites.stream().filter(other -> other != site).toList();
  }

  @Test
  void withoutAStewardAnAdminCommandIsGivenUp() {
    var network = network(3);
    network.site(2).crash();
    network.site(3).crash();
    network.site(1).command(new Command.Recommission(7, "node-2"));
    network.run(1_000);
    network.site(1).command(new Command.Decommission(8, "node-3"));
    network.run(40_000);
    var answers =
        network.site(1).events.stream().filter(Event.CommandAnswered.class::isInstance).toList();
    assertEquals(2, answers.size());
  }

  @Test
  void aCouncilThatLostItsMajorityForGoodIsForced() {
    var network = network(3);
    network.site(2).crash();
    network.site(3).crash();
    network.run(60_000);
    var survivor = network.site(1);
    assertEquals(1, map(survivor).epoch());
    assertFalse(survivor.machine.orElseThrow().mayVote(network.now()));
    survivor.command(new Command.ForceCouncil(5, ids(network, 2, 3)));
    network.run(60_000);
    assertTrue(survivor.events.contains(new Event.CouncilForced(1_001, List.of(survivor.id))));
    assertTrue(survivor.events.contains(new Event.CommandAnswered(5, Optional.empty())));
    assertTrue(survivor.machine.orElseThrow().mayVote(network.now()));
    var map = map(survivor);
    assertTrue(map.replicaSets().stream().allMatch(s -> s.old().equals(List.of(survivor.id))));
    assertTrue(map.replicaSets().stream().allMatch(s -> s.forced() > 1_001));
    assertEquals(1_001, map.forced());
  }

  @Test
  void aCouncilThatHasItsMajorityIsNotForced() {
    var network = network(3);
    network.site(3).crash();
    network.run(2_000);
    assertRefused(
        network.site(1),
        ids(network, 3),
        "the council still has its majority; lost members: 1 of 3");
  }

  @Test
  void aCouncilWhoseMembersMayBeBackAtOnceIsNotForced() {
    var network = network(3);
    network.site(2).down = Presence.UNREACHABLE;
    network.site(2).crash();
    network.site(3).crash();
    network.run(12_000);
    network.site(2).start();
    network.run(1_000);
    network.site(2).crash();
    network.site(1).command(new Command.ForceCouncil(5, ids(network, 2, 3)));
    network.run(8_000);
    network.site(2).start();
    network.run(20_000);

    var refusal = Optional.of("the council still has its majority; lost members: 1 of 3");
    assertTrue(network.site(1).events.contains(new Event.CommandAnswered(5, refusal)));
    assertEquals(0, map(network.site(1)).forced());
  }

  @Test
  void aCouncilWhoseMajorityIsSilentForLongIsForcedThoughNobodyCallsItDead() {
    var network = network(3);
    network.site(2).down = Presence.UNREACHABLE;
    network.site(3).down = Presence.UNREACHABLE;
    network.site(2).crash();
    network.site(3).crash();
    network.run(Command.ForceCouncil.SILENCE.toMillis() + 1_000);
    network.site(1).command(new Command.ForceCouncil(5, ids(network, 2, 3)));
    network.run(1_000);
    assertTrue(network.site(1).events.contains(new Event.CommandAnswered(5, Optional.empty())));
    assertEquals(1_001, map(network.site(1)).epoch());
  }

  @Test
  void theOperatorNamesJustThoseThatAreLost() {
    var network = network(3);
    network.site(2).crash();
    network.site(3).crash();
    network.run(2_000);
    var message = "the lost members of the council are exactly these: node-2, node-3";
    assertRefused(
        network.site(1), ids(network, 2), message.replace("node-2, node-3", names(network)));
    assertRefused(
        network.site(1), ids(network, 1, 2, 3), message.replace("node-2, node-3", names(network)));
  }

  @ParameterizedTest
  @CsvSource({
    "1, 1, false, 1",
    "1, 2, false, 1",
    "2, 1, false, 2",
    "1, 1, true,  1",
    "1, 2, true,  2"
  })
  void aClusterGetsASecondNodeOnlyIfItsSeedWouldWaitAtItsNextStart(
      int seedsOfFirst, int seedsOfSecond, boolean hasDiscovery, int members) {
    var network = new MapNetwork(2, 1, 1);
    network.site(1).growth = Growth.of(seedsOfFirst, hasDiscovery);
    network.site(2).growth = Growth.of(seedsOfSecond, hasDiscovery);
    network.site(1).start();
    network.site(2).start();
    network.run(20_000);

    assertEquals(members, map(network.site(1)).members().size());
  }

  @Test
  void withoutAMapThereIsNothingToForce() {
    var network = new MapNetwork(3, 3, 0);
    network.site(1).start();
    assertRefused(network.site(1), List.of(), "there is no map to go on from");
  }

  private static void assertRefused(Site site, List<NodeId> givenUp, String message) {
    long epoch = site.machine.orElseThrow().epoch();
    site.events.clear();
    site.command(new Command.ForceCouncil(9, givenUp));
    assertEquals(List.of(new Event.CommandAnswered(9, Optional.of(message))), site.events);
    assertEquals(epoch, site.machine.orElseThrow().epoch());
  }

  private static List<NodeId> ids(MapNetwork network, int... sites) {
    return IntStream.of(sites).mapToObj(site -> network.site(site).id).toList();
  }

  /// The lost ones in the order in which the council has them.
  private static String names(MapNetwork network) {
    var map = map(network.site(1));
    return map.council().stream()
        .filter(id -> !id.equals(network.site(1).id))
        .map(id -> map.member(id).orElseThrow().name())
        .collect(Collectors.joining(", "));
  }

  private static MapNetwork network(int seeds) {
    var network = new MapNetwork(3, seeds, 0);
    network.sites.forEach(Site::start);
    network.run(5_000);
    return network;
  }

  private static ClusterMap map(Site site) {
    return site.machine.flatMap(MapMachine::map).orElseThrow();
  }
}
