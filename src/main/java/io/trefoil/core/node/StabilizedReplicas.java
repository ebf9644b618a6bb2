package io.trefoil.core.node;

import io.trefoil.core.machine.Now;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.register.RegisterMachine;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.stabilization.Stabilizer;
import io.trefoil.core.watch.protocol.ReplicaStatus;
import java.util.List;
import java.util.OptionalLong;

/// Tells the watch machine what the map, the registers and stabilization know of the replicas.
record StabilizedReplicas(
    NodeId self, ClusterDirectory directory, RegisterMachine registers, Stabilizer stabilizer)
    implements ReplicaStatus {

  @Override
  public List<Integer> neverComplete() {
    return stabilizer.neverComplete();
  }

  @Override
  public boolean wasComplete(int partition) {
    return stabilizer.wasComplete(partition);
  }

  @Override
  public boolean wasVoter(int partition, long epoch) {
    long since = directory.replicaSet(partition).map(set -> set.since(self)).orElse(0L);
    return since > 0 && since <= epoch && !registers.isDamaged(partition);
  }

  @Override
  public OptionalLong settledUntilNanos(Now now) {
    var report = stabilizer.progress(directory.epoch());
    return report.behind().isEmpty() && report.unequal().isEmpty()
        ? OptionalLong.of(registers.pendingSinceNanos().orElse(now.nanos()))
        : OptionalLong.empty();
  }
}
