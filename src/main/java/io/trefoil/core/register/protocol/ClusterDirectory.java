package io.trefoil.core.register.protocol;

import io.trefoil.core.machine.Now;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.ring.ReplicaSet;
import java.util.Optional;

/// What the register machine and stabilization need to know about the cluster. Partitions and
/// voters come from this node's current cluster map; addresses and liveness come from the
/// membership protocol. Any answer can change between two inputs.
public interface ClusterDirectory {

  /// The number of the partition that a key belongs to, from 0. Meaningless while the node has no
  /// map.
  int partitionOf(Key key);

  /// The epoch of the whole cluster map; 0 while the node has no map. Each partition also has an
  /// epoch of its own ([ReplicaSet#epoch]), which rises only when its replica set changes.
  long epoch();

  /// The [version][ClusterVersion] of the cluster, which limits what nodes may send.
  int version();

  /// The number of partitions; 0 while the node has no map.
  int partitions();

  /// Whether this node may answer as a voter now. It needs a lease from a majority of the council,
  /// so that it stops voting before the council can force a partition to continue without it.
  boolean mayVote(Now now);

  /// Whether this node may coordinate and propose operations. The council must first confirm that
  /// the node's disk has not been rolled back to an earlier state. A node with such a disk could
  /// use the same ballot twice.
  boolean mayCoordinate();

  /// Whether this node's map says that the cluster waits for its restore.
  default boolean isClosed() {
    return false;
  }

  /// The epoch in which an operator last forced the council; 0 for never.
  default long councilForced() {
    return 0;
  }

  /// The voters of a partition; empty while the node has no map, or if there is no such partition.
  Optional<ReplicaSet> replicaSet(int partition);

  /// A voter with the address to which its messages are sent.
  Peer peer(NodeId node);

  /// Whether the membership protocol considers a node alive; always true for this node. The answer
  /// may be wrong. It decides which voters are asked first and which error a client gets, but never
  /// which answers form a quorum.
  boolean isReachable(NodeId node);

  /// Whether a node has announced through the membership protocol that its disk is too full for new
  /// values.
  boolean isFull(NodeId node);

  /// The shortest recent round trip within which this node reaches a majority of the members, in
  /// whole milliseconds.
  default int distanceMillis() {
    return 0;
  }

  /// Whether a node has announced through the membership protocol that it is starting or far away.
  default boolean isDeprioritized(NodeId node) {
    return false;
  }
}
