package io.trefoil.core.register.protocol;

import io.trefoil.core.machine.Now;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.ring.ReplicaSet;
import java.util.Optional;

/// What the registers need to know of the cluster, from the node's map and its membership.
public interface ClusterDirectory {

  /// The partition of a key; meaningful only while a map is known.
  int partitionOf(Key key);

  /// The epoch of the map; 0 while no map is known.
  long epoch();

  /// How many partitions there are; 0 while no map is known.
  int partitions();

  /// Whether this node may vote now: it holds a lease from a majority of the council.
  boolean mayVote(Now now);

  /// Whether this node may coordinate operations: the council found that its disk is no earlier
  /// copy. With one it would draw ballots a second time.
  boolean mayCoordinate();

  /// The voters of a partition; empty while no map is known.
  Optional<ReplicaSet> replicaSet(int partition);

  /// The address of a voter.
  Peer peer(NodeId node);

  /// Whether a node is alive, according to membership. This decides which nodes are asked first and
  /// whether a put is refused for lack of space, never which answers count.
  boolean isReachable(NodeId node);

  /// Whether a node takes no new values because its disk is full, according to membership.
  boolean isFull(NodeId node);
}
