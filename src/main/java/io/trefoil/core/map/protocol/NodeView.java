package io.trefoil.core.map.protocol;

import io.trefoil.core.machine.Now;
import io.trefoil.core.map.protocol.MapMessage.StoreProgress;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import java.util.List;

/// What the map machine knows about its node's other machines.
public interface NodeView {

  /// What membership says about all nodes, this one included.
  List<Liveness> liveness(Now now);

  /// Stays the same only while nothing but the times changes in [#liveness].
  long livenessChanges();

  /// The address of a member.
  Peer peer(NodeId node);

  /// Whether this node is isolated. Then it proposes no map.
  boolean isIsolated();

  /// How far this node's store has come.
  StoreProgress store();

  /// The state of this node's replicas.
  ReplicaReport progress();
}
