package io.trefoil.core.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.trefoil.core.membership.MembershipNetwork.Site;
import io.trefoil.core.membership.protocol.MembershipSettings;
import io.trefoil.simulation.Seeds;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Crashes, restarts, pauses, cuts of single links and splits, at random and under loss; then
/// quiet.
@Tag("simulation")
class ChaosTest {

  private static final Duration STEP = Duration.ofMillis(2_500);
  private static final int STEPS = 40;

  static IntStream seeds() {
    return IntStream.rangeClosed(1, Integer.getInteger("membership.chaos.seeds", Seeds.scaled(20)));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void whateverHappenedOneViewFollowsAMinuteLater(int seed) {
    SplittableRandom random = new SplittableRandom(seed);
    int nodes = 3 + random.nextInt(10);
    MembershipNetwork cluster = new MembershipNetwork(nodes, seed, MembershipSettings.DEFAULT);
    cluster.sites.forEach(Site::start);
    for (int step = 0; step < STEPS; step++) {
      disturb(cluster, random);
      cluster.run(STEP);
    }
    repair(cluster);

    cluster.runUntilConverged(nodes, Duration.ofSeconds(60));
    cluster.run(Duration.ofSeconds(30));

    for (Site host : cluster.sites) {
      assertEquals(nodes, host.alive(), "seed " + seed);
      assertFalse(host.swim().isIsolated(), "seed " + seed);
    }
  }

  private static void disturb(MembershipNetwork cluster, SplittableRandom random) {
    Site host = cluster.sites.get(random.nextInt(cluster.sites.size()));
    switch (random.nextInt(6)) {
      case 0 -> host.crash();
      case 1 -> host.startIfDown();
      case 2 -> {
        if (host.isRunning()) {
          host.pause(Duration.ofMillis(random.nextInt(6_000)));
        }
      }
      case 3 -> cutLinks(cluster, random);
      case 4 -> split(cluster, random);
      default -> {
        cluster.links().heal();
        cluster.lose(random.nextInt(4) / 10.0);
      }
    }
  }

  private static void cutLinks(MembershipNetwork cluster, SplittableRandom random) {
    Set<List<Long>> links = new LinkedHashSet<>();
    for (int i = 0; i < 10; i++) {
      links.add(List.of(1 + random.nextLong(12), 1 + random.nextLong(12)));
    }
    cluster.cut((from, to) -> links.contains(List.of(from.id.bits(), to.id.bits())));
  }

  private static void split(MembershipNetwork cluster, SplittableRandom random) {
    long sides = random.nextLong();
    cluster.cut((from, to) -> (sides >>> from.id.bits() & 1) != (sides >>> to.id.bits() & 1));
  }

  private static void repair(MembershipNetwork cluster) {
    cluster.lose(0);
    cluster.links().heal();
    cluster.run(Duration.ofSeconds(6));
    cluster.sites.forEach(Site::startIfDown);
  }
}
