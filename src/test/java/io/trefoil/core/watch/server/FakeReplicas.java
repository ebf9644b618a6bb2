package io.trefoil.core.watch.server;

import io.trefoil.core.machine.Now;
import io.trefoil.core.watch.protocol.ReplicaStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/// The replicas of a node that joined partition p in epoch p + 1.
public final class FakeReplicas implements ReplicaStatus {

  final List<Integer> incomplete = new ArrayList<>();

  /// Whether all that the node has accepted is on all voters.
  public boolean isSettled;

  @Override
  public List<Integer> neverComplete() {
    return incomplete;
  }

  @Override
  public boolean wasComplete(int partition) {
    return !incomplete.contains(partition);
  }

  @Override
  public boolean wasVoter(int partition, long epoch) {
    return partition < epoch;
  }

  @Override
  public OptionalLong settledUntilNanos(Now now) {
    return isSettled ? OptionalLong.of(now.nanos()) : OptionalLong.empty();
  }
}
