package io.trefoil.core.register.protocol;

import io.trefoil.core.model.NodeId;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.ring.Quorum;
import io.trefoil.core.ring.ReplicaSet;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/// Explains why voters have not answered in time. Silence alone does not show that a node is down:
/// the time may be short, or the node may wait for others. So membership decides.
public final class TimeoutCause {
  private TimeoutCause() {}

  /// No quorum if some partition has too few live voters, else a timeout.
  ///
  /// @param awaited the voters of the partitions that have not answered
  public static Outcome.Reason reason(Collection<ReplicaSet> awaited, Predicate<NodeId> isAlive) {
    List<NodeId> missing =
        awaited.stream()
            .filter(voters -> !Quorum.isMet(voters, voters.where(isAlive)))
            .flatMap(voters -> voters.where(isAlive.negate()).stream())
            .distinct()
            .toList();
    return missing.isEmpty() ? new Outcome.Reason.TimedOut() : new Outcome.Reason.NoQuorum(missing);
  }
}
