package io.trefoil.core.map.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.MachineNetwork.Packet;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Input.Told;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.map.MapNetwork;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.GenesisSettings;
import io.trefoil.core.map.protocol.MapBallot;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapMessage.GenesisAccept;
import io.trefoil.core.map.protocol.MapMessage.GenesisPromised;
import io.trefoil.core.map.protocol.MapMessage.Pull;
import io.trefoil.core.map.protocol.MapWrite.CouncilVote;
import io.trefoil.core.map.protocol.MapWrite.GenesisVote;
import io.trefoil.core.map.protocol.PersistedVotes;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.ring.Partitions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class GenesisTest {

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 5, 7})
  void theSeedsFoundOneCluster(int seeds) {
    var network = new MapNetwork(seeds, seeds, 0);
    network.sites.forEach(MapNetwork.Site::start);
    network.run(4_000);
    assertEquals(1, network.clusters.size());
    for (var site : network.sites) {
      assertEquals(site.map, site.machine.orElseThrow().map());
      assertEquals(new Event.MapAdopted(1), site.events.getFirst());
    }
    var map = network.site(1).map.orElseThrow();
    var ids = network.sites.stream().map(site -> site.id).sorted().toList();
    assertEquals(ids, map.members().stream().map(MapMember::id).toList());
    assertEquals(ids.stream().limit(seeds == 2 ? 1 : 5).toList(), map.council());
    assertTrue(map.isSound());
    assertTrue(map.replicaSets().stream().allMatch(set -> !set.isMoving()));
    assertTrue(map.replicaSets().stream().allMatch(set -> set.epoch() == 1));
    assertTrue(map.replicaSets().stream().allMatch(s -> s.old().size() == Math.min(3, seeds)));
  }

  @Test
  void theOrderOfStartDoesNotMatter() {
    var network = new MapNetwork(5, 3, 0);
    for (int number : List.of(3, 2, 1)) {
      network.site(number).start();
      network.run(1_000);
    }
    network.run(5_000);
    assertTrue(network.sites.stream().allMatch(site -> site.map.isPresent()));
    assertEquals(1, network.clusters.size());
  }

  @Test
  void genesisWaitsForAMissingSeedAndTheOthersNameIt() {
    var network = new MapNetwork(1, 3, 0);
    network.site(1).start();
    network.site(2).start();
    network.run(60_000);
    var missing = List.of(network.site(3).address);
    assertEquals(missing, network.site(1).machine.orElseThrow().waitingFor());
    assertEquals(missing, network.site(2).machine.orElseThrow().waitingFor());
    assertTrue(network.clusters.isEmpty());
    network.site(3).start();
    network.run(1_000);
    assertTrue(network.sites.stream().allMatch(site -> site.map.isPresent()));
    assertEquals(List.of(), network.site(1).machine.orElseThrow().waitingFor());
  }

  @Test
  void aSeedThatFallsSilentIsWaitedForAgain() {
    var network = new MapNetwork(1, 4, 0);
    List.of(1, 2, 3).forEach(number -> network.site(number).start());
    network.run(3_000);
    assertEquals(
        List.of(network.site(4).address), network.site(1).machine.orElseThrow().waitingFor());
    network.site(3).crash();
    network.run(3_000);
    assertEquals(
        List.of(network.site(3).address, network.site(4).address),
        network.site(1).machine.orElseThrow().waitingFor());
  }

  @Test
  void waitingWritesNothingToDisk() {
    var network = new MapNetwork(1, 3, 0);
    network.site(1).start();
    network.site(2).start();
    network.run(10_000);
    var before = List.of(network.site(1).persistedVotes, network.site(2).persistedVotes);
    network.run(60_000);
    assertEquals(before, List.of(network.site(1).persistedVotes, network.site(2).persistedVotes));
  }

  @Test
  void whenTheLeadingSeedDiesAnotherTakesOver() {
    var network = new MapNetwork(1, 3, 0);
    network.site(1).start();
    network.site(2).start();
    network.run(2_000);
    network.site(1).crash();
    network.site(3).start();
    network.run(5_000);
    assertNotEquals(network.site(1).id, network.site(3).persistedVotes.genesis().promised().node());
    network.site(1).start();
    network.run(5_000);
    assertTrue(network.sites.stream().allMatch(site -> site.map.isPresent()));
    assertEquals(1, network.clusters.size());
  }

  @Test
  void othersThanSeedsFetchTheMapAndAreTakenIn() {
    var network = new MapNetwork(1, 3, 4);
    network.sites.reversed().forEach(MapNetwork.Site::start);
    network.run(10_000);
    for (var site : network.sites) {
      assertEquals(network.site(1).map, site.machine.orElseThrow().map());
    }
    var map = network.site(7).map.orElseThrow();
    assertEquals(7, map.members().size());
    assertEquals(5, map.council().size());
  }

  @Test
  void aNodeThatIsNoSeedFoundsNothing() {
    var network = new MapNetwork(1, 1, 1);
    network.site(2).start();
    network.run(60_000);
    assertTrue(network.clusters.isEmpty());
    assertEquals(
        List.of(network.site(1).address), network.site(2).machine.orElseThrow().waitingFor());
  }

  @Test
  void twoSeedsWithLostDisksFoundNoSecondClusterWhileTheThirdIsAway() {
    var network = new MapNetwork(1, 3, 0);
    network.sites.forEach(MapNetwork.Site::start);
    network.run(4_000);
    network.site(3).crash();
    for (int number : List.of(1, 2)) {
      network.site(number).loseDisk();
      network.site(number).start();
    }
    network.run(60_000);
    assertEquals(Optional.empty(), network.site(1).map);
    assertEquals(Optional.empty(), network.site(2).map);
    network.site(3).start();
    network.run(5_000);
    assertEquals(1, network.clusters.size());
    assertEquals(network.site(3).map, network.site(1).map);
    assertEquals(network.site(3).map, network.site(2).map);
  }

  @Test
  void aSeedThatLosesItsDiskTwiceStillCountsOnce() {
    var network = new MapNetwork(1, 3, 0);
    network.site(1).start();
    for (int life = 0; life < 3; life++) {
      network.site(2).loseDisk();
      network.site(2).start();
      network.run(2_000);
    }
    assertTrue(network.clusters.isEmpty());
  }

  /// The new node at its address cannot accept the proposal, and leaves the lead to the first seed.
  @Test
  void aSeedMayLoseItsDiskBetweenPromiseAndAcceptance() {
    var network = new MapNetwork(1, 2, 0);
    network.sites.forEach(MapNetwork.Site::start);
    while (network.packets.stream().noneMatch(p -> p.message() instanceof GenesisAccept)) {
      network.pass(10);
      var arriving = List.copyOf(network.packets);
      network.packets.clear();
      arriving.forEach(network::deliver);
      network.sites.forEach(MapNetwork.Site::sync);
    }
    network.site(2).loseDisk();
    network.site(2).start();
    network.run(10_000);
    assertTrue(network.sites.stream().allMatch(site -> site.map.isPresent()));
    assertEquals(1, network.clusters.size());
  }

  /// A node that is no seed has the map. All seeds have lost their disks, and one of them hears it.
  @Test
  void seedsFoundNothingWhileAnotherNodeHasTheMap() {
    var network = new MapNetwork(1, 2, 1);
    network.sites.forEach(MapNetwork.Site::start);
    network.run(5_000);
    var keeper = network.site(3);
    for (int number : List.of(1, 2)) {
      network.site(number).loseDisk();
      network.site(number).start();
    }
    network.deliver(new Packet<>(keeper.peer(), network.site(2).peer(), 1, Pull.tell(1)));
    network.run(10_000);
    assertEquals(1, network.clusters.size());
    assertTrue(network.sites.stream().allMatch(site -> site.map.isPresent()));
  }

  @Test
  void aNodeThatHasLostItsMapTooHindersNobody() {
    var network = new MapNetwork(1, 1, 1);
    network.site(1).start();
    network.site(2).start();
    var other = network.site(2);
    network.deliver(new Packet<>(other.peer(), network.site(1).peer(), 7, Pull.tell(7)));
    assertTrue(
        network
            .site(1)
            .machine
            .orElseThrow()
            .failureReason()
            .orElseThrow()
            .contains("10.0.0.2:7400"));
    network.run(5_000);
    assertEquals(1, network.clusters.size());
  }

  @Test
  void whatOneSeedAcceptedIsProposedAgain() {
    var network = new MapNetwork(1, 3, 0);
    var members = network.sites.stream().map(MapNetwork.Site::member).toList();
    var older =
        accepted(
            4,
            new GenesisSettings(3, new Partitions(8), 3, 4, ClusterVersion.OLDEST, false)
                .found(44, members));
    var newer =
        accepted(
            9,
            new GenesisSettings(3, new Partitions(8), 3, 4, ClusterVersion.OLDEST, false)
                .found(99, members));
    network.site(2).persistedVotes = new PersistedVotes(older, CouncilVote.NONE, List.of());
    network.site(3).persistedVotes = new PersistedVotes(newer, CouncilVote.NONE, List.of());
    network.sites.forEach(MapNetwork.Site::start);
    network.run(5_000);
    for (var site : network.sites) {
      assertEquals(newer.proposal(), site.map);
    }
  }

  @Test
  void seedsOfTheSameNameFoundNothingAndSaySo() {
    var network = new MapNetwork(1, List.of("a", "b", "a"));
    network.sites.forEach(MapNetwork.Site::start);
    network.run(10_000);
    assertTrue(network.clusters.isEmpty());
    for (var site : network.sites) {
      assertEquals(List.of(), site.machine.orElseThrow().waitingFor());
      assertEquals(
          Optional.of("the seeds at [10.0.0.1:7400, 10.0.0.3:7400] have the same name: a"),
          site.machine.orElseThrow().failureReason());
    }
  }

  @Test
  void aCopiedDataDirectoryIsNoSecondSeed() {
    var network = new MapNetwork(1, 2, 0);
    network.site(2).id = network.site(1).id;
    network.sites.forEach(MapNetwork.Site::start);
    network.run(10_000);
    assertTrue(network.clusters.isEmpty());
    assertEquals(
        Optional.of(
            "the seeds at [10.0.0.1:7400, 10.0.0.2:7400] have the same id: " + network.site(1).id),
        network.site(1).machine.orElseThrow().failureReason());
  }

  @Test
  void aPromiseFromElsewhereThanASeedDoesNotCount() {
    var network = new MapNetwork(1, 2, 1);
    network.site(1).start();
    network.run(4_000);
    var ballot = network.site(1).persistedVotes.genesis().promised();
    var unknown = network.site(3).member();
    var promise =
        new GenesisPromised(
            ballot,
            unknown,
            network.seedAddresses(),
            MapBallot.ZERO,
            Optional.empty(),
            ClusterVersion.OLDEST,
            false);
    network.deliver(new Packet<>(network.site(3).peer(), network.site(1).peer(), 0, promise));
    network.run(1_000);
    assertEquals(ballot, network.site(1).persistedVotes.genesis().promised());
    assertEquals(Optional.empty(), network.site(1).persistedVotes.genesis().proposal());
  }

  @Test
  void seedsThatDoNotAllResolveAreCounted() {
    var network = new MapNetwork(1, 3, 0);
    network.site(1).start();
    var two = network.seedAddresses().subList(0, 2);
    network.site(1).take(new Told<>(new Notice.SeedsResolved(two)));
    assertEquals(
        Optional.of(
            "3 seeds are configured, and they resolve to 2 addresses: "
                + "[10.0.0.1:7400, 10.0.0.2:7400]"),
        network.site(1).machine.orElseThrow().failureReason());
  }

  @Test
  void seedsWithOtherSeedsFoundNothingTogether() {
    var network = new MapNetwork(1, 3, 0);
    var all = network.seedAddresses();
    network.site(1).seedAddresses = all.subList(0, 2);
    network.site(2).seedAddresses = all.subList(1, 3);
    network.site(3).seedAddresses = List.of(all.get(0), all.get(2));
    network.sites.forEach(MapNetwork.Site::start);
    network.run(10_000);
    assertTrue(network.clusters.isEmpty());
    assertEquals(
        Optional.of(
            "the seed at 10.0.0.2:7400 has other seeds: [10.0.0.2:7400, 10.0.0.3:7400] instead of"
                + " [10.0.0.1:7400, 10.0.0.2:7400]. Compare the lists of all nodes, and how the"
                + " names resolve there"),
        network.site(1).machine.orElseThrow().failureReason());
  }

  /// A seed that has only itself in its list founds a cluster. The others wait for its answer, and
  /// join that cluster.
  @Test
  void aSeedThatListsOnlyItselfIsJoinedByTheOthers() {
    var network = new MapNetwork(1, 3, 0);
    network.site(3).seedAddresses = List.of(network.site(3).address);
    network.sites.forEach(MapNetwork.Site::start);
    network.run(10_000);
    assertEquals(1, network.clusters.size());
    assertTrue(network.sites.stream().allMatch(site -> site.map.isPresent()));
  }

  private static GenesisVote accepted(long round, ClusterMap map) {
    var ballot = new MapBallot(round, map.members().getFirst().id());
    return new GenesisVote(ballot, ballot, Optional.of(map));
  }
}
