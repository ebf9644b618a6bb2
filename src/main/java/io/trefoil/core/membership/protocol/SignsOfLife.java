package io.trefoil.core.membership.protocol;

import io.trefoil.core.model.NodeId;

/// What the other protocols of a node know about whether a member is alive.
///
/// At an overloaded member, a ping waits in the socket behind the data. But its answers to earlier
/// data keep coming, and prove the same as an acknowledgement: it receives, works and sends.
@FunctionalInterface
public interface SignsOfLife {

  /// For a node that runs only membership.
  SignsOfLife NONE = (_, _) -> false;

  /// Whether the member has answered a request of this node at or after a time on the monotonic
  /// clock, or has lately been so slow that its silence since then means nothing.
  boolean showsLife(NodeId member, long sinceNanos);
}
