package io.trefoil.core.broadcast.sender;

import io.trefoil.core.broadcast.protocol.BroadcastTurn;
import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Event;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.BroadcastResult;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// A request, and the answers that have come so far.
final class OpenBroadcast {

  /// About the memory of a request without its bytes.
  private static final int OVERHEAD_BYTES = 400;

  final Command.Broadcast command;
  final long beganNanos;
  private final List<NodeId> council;
  private final Set<NodeId> awaited;
  private final Map<NodeId, Value> answers = new LinkedHashMap<>();

  OpenBroadcast(
      Command.Broadcast command, Collection<NodeId> receivers, List<NodeId> council, long nanos) {
    this.command = command;
    this.awaited = new LinkedHashSet<>(receivers);
    this.council = council;
    this.beganNanos = nanos;
  }

  int bytes() {
    return OVERHEAD_BYTES + command.request().bytes().length;
  }

  void answered(NodeId node, Value answer, BroadcastTurn turn) {
    if (awaited.contains(node)) {
      answers.put(node, answer);
      stopWaitingFor(node, turn);
    }
  }

  /// Announces the result if no other node is awaited.
  void stopWaitingFor(NodeId node, BroadcastTurn turn) {
    if (awaited.remove(node) && awaited.isEmpty()) {
      boolean hasQuorum =
          2 * council.stream().filter(answers::containsKey).count() > council.size();
      var result = new BroadcastResult(List.copyOf(answers.values()), hasQuorum);
      turn.announce(new Event.BroadcastEnded(command.number(), result));
      answers.clear();
    }
  }
}
