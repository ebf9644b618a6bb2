package io.trefoil.core.map.planner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Now;
import io.trefoil.core.map.MapNetwork;
import io.trefoil.core.map.MapNetwork.Site;
import io.trefoil.core.map.Neighbourhood;
import io.trefoil.core.map.protocol.GenesisSettings;
import io.trefoil.core.map.protocol.Liveness;
import io.trefoil.core.map.protocol.Liveness.Presence;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapMessage.MayStop;
import io.trefoil.core.map.protocol.MapMessage.Report;
import io.trefoil.core.map.protocol.MapMessage.StoreProgress;
import io.trefoil.core.map.protocol.ReplicaReport;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.NodeUsage;
import io.trefoil.core.model.PartitionCondition;
import io.trefoil.core.ring.Partitions;
import io.trefoil.core.ring.ReplicaSet;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Which member may be stopped for a while, and what the steward tells of all.
final class StopReservationsTest {

  private static final int PARTITIONS = 8;

  private final MapNetwork network = new MapNetwork(3, 3, 0);
  private long commands;

  @Test
  void oneOfThreeMayBeStopped() {
    begin();
    assertEquals(Optional.empty(), ask(2, "node-1"));
  }

  @Test
  void aDryRunSeesReservationsButMakesNone() {
    begin();
    assertEquals(Optional.empty(), ask(2, "node-1", true));
    assertEquals(Optional.empty(), ask(3, "node-2"));
    assertTrue(ask(2, "node-1", true).orElseThrow().endsWith("node-2 is about to stop"));
  }

  @Test
  void theStewardTellsTheConditionOfEachPartition() {
    begin();
    network.site(2).command(new Command.Survey(7, -1, true));
    network.run(1_000);
    assertEquals(
        List.of(Collections.nCopies(PARTITIONS, PartitionCondition.FULLY_REPLICATED)),
        network.site(2).events.stream()
            .filter(Event.Surveyed.class::isInstance)
            .map(event -> ((Event.Surveyed) event).conditions())
            .toList());
  }

  @Test
  void noSecondMemberIsLetGoBesideTheFirst() {
    begin();
    assertEquals(Optional.empty(), ask(2, "node-1"));
    assertEquals(
        "8 partitions would be left without a quorum of complete replicas, the council would be left"
            + " without a majority; node-1 is about to stop",
        ask(3, "node-2").orElseThrow());
    assertEquals(Optional.empty(), ask(3, "node-1"));
  }

  /// Some nodes take the one for the steward, and some the other. Each let another member stop.
  @Test
  void ofTwoStewardsOnlyOneLetsMembersStop() {
    begin();
    var council = network.site(1).map.orElseThrow().council();
    var sites =
        council.stream().map(id -> network.sites.stream().filter(s -> s.id.equals(id)).findAny());
    var inOrder = sites.map(Optional::orElseThrow).toList();
    var second = inOrder.get(1);
    second.deafTo.add(inOrder.getFirst().id);
    network.run(15_000);
    assertEquals(Optional.of(second.id), second.machine.orElseThrow().steward());
    int number = network.sites.indexOf(second) + 1;
    String first = inOrder.getFirst().member().name();
    String third = inOrder.getLast().member().name();

    assertEquals(
        first + " is cut off from the steward, and may let another member stop",
        ask(number, third).orElseThrow());
    assertEquals(Optional.empty(), ask(number, first));
  }

  /// A steward that had no report of the first member took the next one for that of a new process.
  @Test
  void noMemberIsLetGoBeforeItHasReported() {
    MapMember[] members = {member(1), member(2), member(3)};
    var map =
        new GenesisSettings(3, new Partitions(PARTITIONS), 3, 8, ClusterVersion.OLDEST, false)
            .found(7, List.of(members));
    var seen = new Neighbourhood();
    List.of(members).forEach(each -> seen.see(each, Presence.ALIVE, Duration.ZERO));
    var now = new Now(0, 0);
    var snapshot = new LivenessTracker().observe(map, seen.liveness(now), now);
    var reports = new ReplicaReports();
    var reservations = new StopReservations();
    reports.take(members[0].id(), report(1), 0);
    reports.take(members[1].id(), report(1), 0);
    assertEquals(
        Optional.of("node-3 has not reported to the steward yet"),
        reservations.ask(new MayStop(1, "node-3", 0, false), map, snapshot, reports, 0));

    reports.take(members[2].id(), report(1), 0);
    assertEquals(
        Optional.empty(),
        reservations.ask(new MayStop(1, "node-3", 0, false), map, snapshot, reports, 0));
    reports.take(members[2].id(), report(2), 0);
    assertTrue(
        reservations
            .ask(new MayStop(1, "node-2", 0, false), map, snapshot, reports, 0)
            .isPresent());
  }

  /// The partition moves from nodes 1, 2, 3 to nodes 1, 2, 4. Only the target has the full disk.
  @Test
  void aFullDiskKeepsOnlyThoseMembersThatItsPartitionsNeed() {
    var members = IntStream.rangeClosed(1, 5).mapToObj(StopReservationsTest::member).toList();
    var founded =
        new GenesisSettings(3, new Partitions(PARTITIONS), 3, 8, ClusterVersion.OLDEST, false)
            .found(7, members);
    var moving = ReplicaSet.of(1, ids(1, 2, 3)).moving(2, ids(1, 2, 4));
    var map = founded.next(members, ids(1, 2, 3), Collections.nCopies(PARTITIONS, moving));
    var seen =
        members.stream()
            .map(each -> new Liveness(each, Presence.ALIVE, 0, each.equals(member(4))))
            .toList();
    var snapshot = new LivenessTracker().observe(map, seen, new Now(0, 0));
    for (NodeId leaver : ids(1, 2, 3, 4, 5)) {
      var staying = new TreeSet<>(ids(1, 2, 3, 4, 5));
      staying.remove(leaver);
      assertEquals(
          ids(1, 2).contains(leaver)
              ? Optional.of("8 partitions would take no new values; node-4 has a full disk")
              : Optional.empty(),
          new StopCheck(map, new ReplicaReports(), staying).missingSpace(leaver, snapshot));
    }
  }

  private static List<NodeId> ids(int... nodes) {
    return IntStream.of(nodes).mapToObj(NodeId::new).toList();
  }

  private static MapMember member(int node) {
    NodeId id = new NodeId(node);
    return MapMember.active(id, "node-" + node, "", 1, new Address("10.0.0." + node, 7400));
  }

  private static Report report(long number) {
    return new Report(
        number, ReplicaReport.nothing(1), new StoreProgress(5, 1, 0, 0), List.of(), "");
  }

  @Test
  void theNextIsLetGoOnceTheFirstIsBack() {
    begin();
    network.run(10_000);
    assertEquals(Optional.empty(), ask(2, "node-1"));
    network.site(1).down = Presence.UNREACHABLE;
    network.site(1).crash();
    network.run(1_000);
    assertTrue(ask(2, "node-3").isPresent());
    network.site(1).start();
    network.run(4_000);
    assertEquals(Optional.empty(), ask(2, "node-3"));
  }

  @Test
  void aStopThatDoesNotComeIsForgotten() {
    begin();
    assertEquals(Optional.empty(), ask(2, "node-1"));
    network.run(StopReservations.RESERVED.toMillis() - 2_000);
    assertTrue(ask(2, "node-3").isPresent());
    network.run(4_000);
    assertEquals(Optional.empty(), ask(2, "node-3"));
  }

  @Test
  void aMemberNeededForAQuorumOfCompleteReplicasMayNotStop() {
    begin();
    network.site(3).behind = List.of(2, 5);
    network.run(5_000);
    assertEquals(
        "2 partitions would be left without a quorum of complete replicas; node-3 has replicas to"
            + " complete",
        ask(2, "node-1").orElseThrow());
    assertEquals(Optional.empty(), ask(2, "node-3"));
  }

  @Test
  void anUnknownNameIsRefused() {
    begin();
    assertEquals(Optional.of("no member is called 'node-9'"), ask(1, "node-9"));
  }

  @Test
  void aMemberThatKeepsNothingMayAlwaysBeStopped() {
    var four = new MapNetwork(3, 4, 0);
    four.sites.forEach(Site::start);
    four.run(5_000);
    four.site(1).command(new Command.Decommission(1, "node-2"));
    four.run(10_000);
    four.site(3).down = Presence.UNREACHABLE;
    four.site(3).crash();
    four.run(1_000);
    four.site(4).events.clear();
    four.site(4).command(new Command.PrepareStop(9, "node-2"));
    four.run(1_000);
    assertTrue(four.site(4).events.contains(new Event.CommandAnswered(9, Optional.empty())));
  }

  @Test
  void aSurveyTellsWhatEveryNodeStoresAndWhichReplicasAreComplete() {
    begin();
    IntStream.rangeClosed(1, 3).forEach(n -> network.site(n).keys = n);
    network.site(3).behind = List.of(2);
    network.run(5_000);
    var nodeUsages =
        network.sites.stream()
            .map(site -> new NodeUsage(site.id, site.keys, site.keys * 10))
            .sorted(Comparator.comparing(NodeUsage::node))
            .toList();
    network.site(2).events.clear();
    network.site(2).command(new Command.Survey(7, 2, false));
    network.site(2).command(new Command.Survey(8, -1, false));
    network.site(2).command(new Command.Survey(9, PARTITIONS, false));
    network.run(1_000);
    var voters = network.site(2).map.orElseThrow().replicaSet(2).all();
    var complete = voters.stream().filter(id -> !id.equals(network.site(3).id)).toList();
    assertTrue(
        network
            .site(2)
            .events
            .contains(new Event.Surveyed(7, nodeUsages, complete, List.of(), List.of())));
    assertTrue(network.site(2).events.contains(surveyed(8, nodeUsages)));
    assertTrue(network.site(2).events.contains(surveyed(9, nodeUsages)));
  }

  private static Event surveyed(long number, List<NodeUsage> nodeUsages) {
    return new Event.Surveyed(number, nodeUsages, List.<NodeId>of(), List.of(), List.of());
  }

  private void begin() {
    network.sites.forEach(Site::start);
    network.run(5_000);
  }

  /// Asks by way of a node whether a member may be stopped.
  private Optional<String> ask(int site, String name) {
    return ask(site, name, false);
  }

  private Optional<String> ask(int site, String name, boolean isDryRun) {
    var asked = network.site(site);
    asked.events.clear();
    asked.command(new Command.PrepareStop(++commands, name, isDryRun));
    network.run(1_000);
    return asked.events.stream()
        .filter(Event.CommandAnswered.class::isInstance)
        .map(Event.CommandAnswered.class::cast)
        .findFirst()
        .orElseThrow()
        .refusal();
  }
}
