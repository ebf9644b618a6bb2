package io.trefoil.simulation;

import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.map.protocol.MapPolicy.MajorityLoss;
import io.trefoil.core.ring.Partitions;
import io.trefoil.core.stabilization.protocol.CopyPolicy;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.random.RandomGenerator;

/// A cluster whose map changes many times within a minute: dead nodes are evicted after seconds,
/// there are few partitions, so that keys share them, and some nodes join later.
///
/// @param founders the number of nodes that found the cluster
/// @param partitions a power of two
/// @param policy the rules for changes of the map
record ClusterShape(int founders, int partitions, MapPolicy policy) {

  private static final Duration EVICTION_DELAY = Duration.ofSeconds(4);
  private static final Duration SEAT_DELAY = Duration.ofSeconds(1);
  private static final Duration SURVIVOR_AFTER = Duration.ofSeconds(15);
  private static final Duration LEASE = Duration.ofSeconds(2);
  private static final int SESSIONS = 4;
  private static final CopyPolicy REPLICA_POLICY =
      new CopyPolicy(
          CopyPolicy.DEFAULT.bytesPerSecond(),
          CopyPolicy.DEFAULT.limitsIdleNodes(),
          CopyPolicy.DEFAULT.percent(),
          Duration.ofSeconds(20),
          SESSIONS);
  private static final int MIN_PARTITIONS_LOG = 2;
  private static final int MAX_PARTITIONS_LOG = 5;
  private static final int MAX_MOVES = 16;
  private static final int SAFE = 3;

  /// One in so many clusters continues with a survivor when most voters are lost. The others wait,
  /// so that no lost write is ever excused in them.
  private static final int SURVIVING = 4;

  /// Draws a shape.
  ///
  /// @param hosts the final number of nodes
  /// @param growing whether one or two nodes may found the cluster
  static ClusterShape draw(RandomGenerator random, int hosts, boolean growing) {
    int fewest = growing ? 1 : Math.min(SAFE, hosts);
    int founders = random.nextInt(fewest, growing ? Math.min(SAFE, hosts) + 1 : hosts + 1);
    int partitions = 1 << random.nextInt(MIN_PARTITIONS_LOG, MAX_PARTITIONS_LOG + 1);
    var loss = random.nextInt(SURVIVING) == 0 ? MajorityLoss.SURVIVOR : MajorityLoss.WAIT;
    int moves = random.nextInt(1, MAX_MOVES + 1);
    var after = random.nextBoolean() ? EVICTION_DELAY : SURVIVOR_AFTER;
    var policy = new MapPolicy(EVICTION_DELAY, SEAT_DELAY, LEASE, loss, after, moves);
    return new ClusterShape(founders, partitions, policy);
  }

  /// The same, with survivors that go on as soon as the others are evicted.
  ClusterShape surviving() {
    var soon =
        new MapPolicy(
            EVICTION_DELAY,
            SEAT_DELAY,
            LEASE,
            MajorityLoss.SURVIVOR,
            EVICTION_DELAY,
            policy.movesAtOnce());
    return new ClusterShape(founders, partitions, soon);
  }

  /// The settings of a world with this shape.
  WorldSettings applied(WorldSettings settings) {
    return settings
        .withSeeds(founders)
        .with(new Partitions(partitions))
        .with(policy)
        .with(REPLICA_POLICY);
  }
}
