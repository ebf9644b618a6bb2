package io.trefoil.core.map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.simulation.Seeds;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Random runs: packets lost, doubled and late, seeds that crash between a write and its
/// durability, disks that are lost. Whatever happens, no two first maps; once the faults stop, one.
@Tag("simulation")
@Tag("slow")
final class GenesisRunsTest {

  private static final int STEPS_PER_SITE = 300;

  /// Long enough for another seed to try to lead. How long a seed listens before it proposes a map.
  private static final int LISTENING_MILLIS = 1_200;

  private static final int PAUSE_MILLIS = 1_000;

  @ParameterizedTest
  @CsvSource({
    // first seed of the generator, runs, seeds, others, disks lost at most
    "10000, 400, 2, 0, 0",
    "20000, 800, 3, 1, 0",
    "30000, 1200, 3, 0, 1",
    "40000, 300, 5, 0, 2"
  })
  void atMostOneFirstMapIsEverDecided(long from, int runs, int seeds, int others, int lostDisks) {
    int foundedUnderFaults = 0;
    long first = Seeds.any() + from;
    for (long seed = first; seed < first + runs; seed++) {
      var network = new MapNetwork(seed, seeds, others).withoutDiskCheck();
      disturb(network, lostDisks);
      foundedUnderFaults += network.clusters.size();
      var title = "seed " + seed;
      assertTrue(network.clusters.size() <= 1, title);
      heal(network);
      assertEquals(1, network.clusters.size(), title);
      assertTrue(everyoneHasTheMap(network), title);
    }
    int founded = foundedUnderFaults;
    assertTrue(founded > runs / 10, () -> "only " + founded + " runs got as far as a map");
  }

  /// Two clusters that are founded by different lists have no node in common.
  @Test
  void noSeedIsInTwoClustersWhenTheListsDiffer() {
    int founded = 0;
    for (long seed = Seeds.any() + 50_000; seed < Seeds.any() + 51_500; seed++) {
      var network = new MapNetwork(seed, 4, 0).withoutDiskCheck();
      for (var site : network.sites) {
        site.seedAddresses =
            network.seedAddresses().stream()
                .filter(address -> address.equals(site.address) || network.random.nextBoolean())
                .toList();
      }
      disturb(network, 0);
      var founders =
          network.firstMaps.values().stream()
              .flatMap(map -> map.members().stream())
              .map(MapMember::id)
              .toList();
      assertEquals(founders.size(), Set.copyOf(founders).size(), "seed " + seed);
      founded += network.clusters.size();
    }
    assertTrue(founded > 500, "only " + founded + " clusters were founded");
  }

  private static void disturb(MapNetwork network, int lostDisks) {
    int disks = lostDisks;
    int steps = STEPS_PER_SITE * network.sites.size();
    int lossPercent = network.random.nextInt(40);
    int pausePercent = network.random.nextInt(25);
    network.sites.forEach(MapNetwork.Site::start);
    network.skip(LISTENING_MILLIS);
    for (int step = 0; step < steps && !everyoneHasTheMap(network); step++) {
      var site = network.sites.get(network.random.nextInt(network.sites.size()));
      int dice = network.random.nextInt(1_000);
      if (dice < 600) {
        disturbPacket(network, lossPercent);
      } else if (dice < 900) {
        site.sync();
      } else if (dice < 980 || site.machine.isEmpty()) {
        network.skip(network.random.nextInt(100) < pausePercent ? PAUSE_MILLIS : 0);
        network.advance();
        site.startIfDown();
      } else if (dice < 995 || disks == 0) {
        site.crash();
      } else {
        site.loseDisk();
        disks--;
      }
    }
  }

  /// Any of the packets under way, whatever its age: some are lost, some arrive twice.
  private static void disturbPacket(MapNetwork network, int lossPercent) {
    if (network.packets.isEmpty()) {
      return;
    }
    var packet = network.packets.remove(network.random.nextInt(network.packets.size()));
    if (network.random.nextInt(100) < 15) {
      network.packets.add(packet);
    }
    if (network.random.nextInt(100) >= lossPercent) {
      network.deliver(packet);
    }
  }

  private static void heal(MapNetwork network) {
    network.sites.forEach(MapNetwork.Site::startIfDown);
    for (int second = 0; second < 10 && !everyoneHasTheMap(network); second++) {
      network.run(1_000);
    }
  }

  private static boolean everyoneHasTheMap(MapNetwork network) {
    return network.sites.stream().allMatch(site -> site.map.isPresent());
  }
}
