package io.trefoil.core.map.consensus;

import io.trefoil.core.map.protocol.MapMessage;
import io.trefoil.core.map.protocol.NodeView;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;

/// Sends messages to members by their id. A message to this node itself is kept here until the
/// present input has been handled.
public final class Outbox {

  private final NodeId self;
  private final NodeView view;
  private final Queue<MapMessage> own = new ArrayDeque<>();

  public Outbox(NodeId self, NodeView view) {
    this.self = self;
    this.view = view;
  }

  /// Sends a message to a member's last known address, or queues it for [#take] if the member is
  /// this node.
  public void send(NodeId to, MapMessage message, MapTurn turn) {
    if (to.equals(self)) {
      own.add(message);
    } else {
      turn.send(view.peer(to), message);
    }
  }

  /// Sends an answer to the sender of a message.
  public void answer(Peer to, MapMessage message, MapTurn turn) {
    if (to.id().equals(self)) {
      own.add(message);
    } else {
      turn.send(to, message);
    }
  }

  /// Removes and returns the oldest message from this node to itself.
  public Optional<MapMessage> take() {
    return Optional.ofNullable(own.poll());
  }
}
