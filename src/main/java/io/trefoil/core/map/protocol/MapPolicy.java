package io.trefoil.core.map.protocol;

import io.trefoil.core.model.Check;
import java.time.Duration;
import java.util.Optional;

/// The operator's settings for changes of the map.
///
/// @param evictionDelay how long a member must be dead before its partitions move to others; longer
///   means fewer unneeded replicas, and more time with a replica missing. Must be above `lease`
/// @param seatDelay how long a council member must be dead before another one replaces it
/// @param lease how long a node votes without an answer from a majority of the council; shorter
///   means that a cut-off node stops earlier, and that a slow network stops more nodes
/// @param onMajorityLoss what happens to a partition if most of its voters are evicted
/// @param survivorAfter how long they must be dead before a survivor goes on; longer means that
///   less is lost when they return, and that the partition is unavailable for longer when they do
///   not
/// @param movesAtOnce how many partitions move at the same time, unless they have lost a voter;
///   more finishes earlier and costs more load
public record MapPolicy(
    Duration evictionDelay,
    Duration seatDelay,
    Duration lease,
    MajorityLoss onMajorityLoss,
    Duration survivorAfter,
    int movesAtOnce) {

  /// The default settings.
  public static final MapPolicy DEFAULT =
      new MapPolicy(
          Duration.ofSeconds(30),
          Duration.ofSeconds(5),
          Duration.ofSeconds(10),
          MajorityLoss.WAIT,
          Duration.ofMinutes(10),
          512);

  /// Refuses an eviction delay that is not longer than the lease.
  public MapPolicy {
    Check.that(evictionDelay.compareTo(lease) > 0, "the eviction delay is longer than the lease");
    Check.that(movesAtOnce >= 1, "at least one partition moves at a time");
  }

  /// How long most voters of a partition must be dead before the rest goes on without an operator's
  /// command; empty if it never does.
  public Optional<Duration> survivorTimer() {
    return Optional.of(survivorAfter).filter(_ -> onMajorityLoss == MajorityLoss.SURVIVOR);
  }

  /// The same with another choice for partitions that lose their majority.
  public MapPolicy with(MajorityLoss choice) {
    return new MapPolicy(evictionDelay, seatDelay, lease, choice, survivorAfter, movesAtOnce);
  }

  /// What happens to a partition if most of its voters are evicted.
  public enum MajorityLoss {
    /// After `survivorAfter` the remaining voter goes on alone, and its replica is copied to
    /// others. Writes that only the evicted voters had are missing until these return with their
    /// disks. The partition is marked as forced.
    SURVIVOR,
    /// The partition waits until enough of them return, or an operator gives them up.
    WAIT
  }
}
