package io.trefoil.core.broadcast.sender;

import io.trefoil.core.broadcast.protocol.BroadcastMessage;
import io.trefoil.core.broadcast.protocol.BroadcastTurn;
import io.trefoil.core.machine.Command;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.register.protocol.ClusterDirectory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/// This node's links to all nodes that have unanswered requests.
public final class BroadcastSender {

  private final long run;
  private final ClusterDirectory directory;
  private final Map<NodeId, BroadcastLink> links = new LinkedHashMap<>();

  public BroadcastSender(long run, ClusterDirectory directory) {
    this.run = run;
    this.directory = directory;
  }

  /// Sends a request.
  ///
  /// @param receivers at least one
  public void send(
      Command.Broadcast command, Set<NodeId> receivers, List<NodeId> council, BroadcastTurn turn) {
    var broadcast = new OpenBroadcast(command, receivers, council, turn.nanos());
    for (NodeId node : receivers) {
      links
          .computeIfAbsent(node, _ -> new BroadcastLink(node, run, directory))
          .add(broadcast, turn);
    }
  }

  /// Takes a node's answers, and sends it the next batch.
  public void answered(NodeId node, BroadcastMessage.Answers answers, BroadcastTurn turn) {
    update(node, link -> link.answered(answers, turn));
  }

  /// Repeats a batch.
  public void due(NodeId node, long lateNanos, BroadcastTurn turn) {
    update(node, link -> link.due(lateNanos, turn));
  }

  private void update(NodeId node, Consumer<BroadcastLink> change) {
    BroadcastLink link = links.get(node);
    if (link != null) {
      change.accept(link);
      if (link.isIdle()) {
        links.remove(node);
      }
    }
  }

  /// Gives up a node that is no longer a member.
  public void forget(NodeId node) {
    links.computeIfPresent(
        node, (_, link) -> link.isGapUnderWay() && link.isSilent() ? null : link);
  }
}
