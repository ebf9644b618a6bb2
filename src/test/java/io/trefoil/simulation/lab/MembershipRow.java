package io.trefoil.simulation.lab;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The results of one measurement of membership.
///
/// @param bootstrap from the start of all nodes until each sees all; empty if that took more than
///   ten minutes, or if they began with a full view
/// @param bytes sent by one node at rest per second, encoded for UDP over IPv4
/// @param falseDeaths how often a node without a fault was declared dead at rest
/// @param nodeHours how long that was observed, summed over all nodes
/// @param falseDeathsInCrashes the same while other nodes crashed
/// @param first from each crash until the first other node declared the crashed one dead
/// @param all the same for every other node, over all crashes
/// @param pause the effect of a node that was paused for half a minute
/// @param oneWay the effect of a one-way cut between two nodes for a minute
/// @param split the effect of a network split for a minute: into halves, or ten nodes from the rest
///   if the nodes knew each other from the start
/// @param events the total number of inputs that nodes handled
/// @param virtualTime the virtual length of the run
record MembershipRow(
    Optional<Duration> bootstrap,
    double bytes,
    long falseDeaths,
    double nodeHours,
    long falseDeathsInCrashes,
    Durations first,
    Durations all,
    FaultEffect pause,
    FaultEffect oneWay,
    FaultEffect split,
    long events,
    Duration virtualTime) {

  /// The effect of a fault that has ended.
  ///
  /// @param falseDeaths how often a node without a fault was declared dead meanwhile
  /// @param healed from the end of the fault until every node sees all; empty if that took more
  ///   than two minutes
  record FaultEffect(long falseDeaths, Optional<Duration> healed) {}

  /// Some durations in increasing order.
  ///
  /// @param nanos increasing
  record Durations(List<Long> nanos) {

    /// Sorts them.
    Durations {
      nanos = nanos.stream().sorted().toList();
    }

    /// The duration below which that percentage of them lies; empty if there are none.
    Optional<Duration> percentile(int percent) {
      if (nanos.isEmpty()) {
        return Optional.empty();
      }
      int place = Math.min(nanos.size() - 1, nanos.size() * percent / 100);
      return Optional.of(Duration.ofNanos(nanos.get(place)));
    }
  }
}
