package io.trefoil.core;

import io.trefoil.core.machine.Now;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.ring.ReplicaSet;
import java.util.Optional;

/// A cluster with one partition, whose nodes are all alive and have leases that never end.
@FunctionalInterface
public interface OnePartition extends ClusterDirectory {

  /// The voters of the partition, as far as is known.
  ReplicaSet voters();

  @Override
  default int version() {
    return ClusterVersion.NEWEST;
  }

  @Override
  default int partitionOf(Key key) {
    return 0;
  }

  @Override
  default long epoch() {
    return voters().epoch();
  }

  @Override
  default int partitions() {
    return 1;
  }

  @Override
  default boolean mayVote(Now now) {
    return true;
  }

  @Override
  default boolean mayCoordinate() {
    return true;
  }

  @Override
  default Optional<ReplicaSet> replicaSet(int partition) {
    return Optional.of(voters());
  }

  @Override
  default Peer peer(NodeId node) {
    return new Peer(node, new Address("node", 1));
  }

  @Override
  default boolean isReachable(NodeId node) {
    return true;
  }

  @Override
  default boolean isFull(NodeId node) {
    return false;
  }
}
