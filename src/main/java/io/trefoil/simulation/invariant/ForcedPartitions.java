package io.trefoil.simulation.invariant;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapPolicy.MajorityLoss;
import io.trefoil.core.model.Key;
import io.trefoil.simulation.world.Host;
import java.util.SortedSet;
import java.util.TreeSet;

/// Remembers in which partitions a write may be lost: those that continued with a survivor because
/// the policy allows that. Under `wait`, only partitions that lose nothing by it are forced.
public final class ForcedPartitions implements AdoptionObserver {

  private final SortedSet<Integer> partitions = new TreeSet<>();
  private final MajorityLoss policy;
  private ClusterMap last;
  private long epoch;

  public ForcedPartitions(MajorityLoss policy) {
    this.policy = policy;
  }

  @Override
  public void adopted(Host host, ClusterMap map) {
    last = map;
    epoch = Math.max(epoch, map.epoch());
    for (int partition = 0; partition < map.replicaSets().size(); partition++) {
      if (map.replicaSet(partition).forced() > 0 && policy == MajorityLoss.SURVIVOR) {
        partitions.add(partition);
      }
    }
  }

  /// The highest epoch that a node adopted; 0 before the first map.
  public long epoch() {
    return epoch;
  }

  /// Whether a key belongs to one of these partitions.
  public boolean contains(Key key) {
    return !partitions.isEmpty() && partitions.contains(last.partitions().of(key));
  }
}
