package io.trefoil.core.watch.protocol;

import io.trefoil.core.machine.Now;
import java.util.List;
import java.util.OptionalLong;

/// What the change log needs to know about the replicas of its node.
public interface ReplicaStatus {

  /// The partitions whose replica is damaged, or has not been complete in this run.
  List<Integer> neverComplete();

  /// Whether this node votes for a partition, and [#neverComplete] does not list it.
  boolean wasComplete(int partition);

  /// Whether this node has an undamaged replica of a partition, and joined the partition in an
  /// epoch up to the given one.
  boolean wasVoter(int partition, long epoch);

  /// A time on the monotonic clock, such that all that this node accepted earlier is on all voters.
  /// Empty while some replica is not fully replicated.
  OptionalLong settledUntilNanos(Now now);
}
