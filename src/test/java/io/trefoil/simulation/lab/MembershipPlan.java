package io.trefoil.simulation.lab;

import java.time.Duration;

/// The settings of one measurement of membership.
///
/// @param seed the source of all random numbers
/// @param nodes 3 to 10,000
/// @param loss share of all packets that is lost during the whole run, 0 to below 1
/// @param crashes the number of nodes that crash, one after another
/// @param rest how long traffic and false deaths are measured without other faults
/// @param joined whether the nodes know each other from the start: they begin with a full view
///   instead of joining, and a split cuts off ten of them instead of half. Joining and a split into
///   halves change every entry of every view, which takes too long to simulate for thousands of
///   nodes
public record MembershipPlan(
    long seed, int nodes, double loss, int crashes, Duration rest, boolean joined) {

  /// The smallest cluster in which two nodes can outvote one.
  public static final int MIN_NODES = 3;

  /// The largest number of nodes in one process.
  public static final int MAX_NODES = 10_000;

  private static final int MAX_CRASHES = 100;
  private static final int CRASH_SIGHTINGS = 20_000;
  private static final int MIN_CRASHES = 5;
  private static final Duration MIN_REST = Duration.ofMinutes(1);
  private static final double SECONDS_PER_HOUR = 3_600;

  /// Refuses what cannot be measured.
  ///
  /// @throws IllegalArgumentException with an explanation
  public MembershipPlan {
    requireMeasurable(nodes, loss);
    if (crashes < 1) {
      throw new IllegalArgumentException("at least one node crashes, not " + crashes);
    }
    if (rest.compareTo(MIN_REST) < 0) {
      throw new IllegalArgumentException("rest lasts a minute at least, not " + rest);
    }
  }

  /// Refuses sizes and losses that cannot be measured.
  ///
  /// @throws IllegalArgumentException with an explanation
  static void requireMeasurable(int nodes, double loss) {
    if (nodes < MIN_NODES || nodes > MAX_NODES) {
      throw new IllegalArgumentException(
          "membership is measured with 3 to 10,000 nodes, not " + nodes);
    }
    if (!(loss >= 0 && loss < 1)) {
      throw new IllegalArgumentException("a loss is a share from 0 to below 1, not " + loss);
    }
  }

  /// A plan with as many crashes as a percentile needs in a cluster of that size.
  ///
  /// @param nodeHours how long false deaths are counted, summed over all nodes
  public static MembershipPlan of(long seed, int nodes, double loss, double nodeHours) {
    int crashes = Math.clamp(CRASH_SIGHTINGS / Math.max(1, nodes), MIN_CRASHES, MAX_CRASHES);
    Duration rest = Duration.ofSeconds((long) (nodeHours / nodes * SECONDS_PER_HOUR));
    Duration watched = rest.compareTo(MIN_REST) < 0 ? MIN_REST : rest;
    return new MembershipPlan(seed, nodes, loss, crashes, watched, false);
  }

  /// The same among nodes that know each other from the start.
  public MembershipPlan amongJoined() {
    return new MembershipPlan(seed, nodes, loss, crashes, rest, true);
  }
}
