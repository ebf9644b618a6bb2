package io.trefoil.core.register.coordinator;

import io.trefoil.core.machine.Now;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.quorum.Deadline;
import io.trefoil.core.register.quorum.RoundTrip;
import java.util.Set;
import java.util.function.BiConsumer;

/// An operation that a coordinator has taken.
final class OpenOperation {

  final Request request;
  final RoundTrip.Topic topic;

  /// Whether its change has left this node, or was proposed here. It may have happened then.
  boolean mayBeApplied;

  private final Set<OpenOperation> open;
  private final BiConsumer<Outcome, RegisterTurn> client;
  private boolean isAnswered;

  /// @param open the operations without an answer, which it leaves at its end
  OpenOperation(
      Request request,
      RoundTrip.Topic topic,
      Set<OpenOperation> open,
      BiConsumer<Outcome, RegisterTurn> client) {
    this.request = request;
    this.topic = topic;
    this.open = open;
    this.client = client;
  }

  boolean isChange() {
    return request.operation() instanceof Operation.Change;
  }

  boolean isAnswered() {
    return isAnswered;
  }

  Deadline deadline() {
    return topic.deadline();
  }

  /// The time until the deadline, at least 1.
  long leftMillis(Now now) {
    return Math.max(1, deadline().leftNanos(now) / 1_000_000);
  }

  /// Tells the client, unless it has an answer.
  void answer(Outcome outcome, RegisterTurn turn) {
    if (!isAnswered) {
      isAnswered = true;
      open.remove(this);
      client.accept(outcome, turn);
    }
  }

  /// Tells the client that there is no result.
  void fail(Outcome.Reason reason, RegisterTurn turn) {
    answer(mayBeApplied ? new Outcome.Unknown(reason) : new Outcome.NotDone(reason), turn);
  }
}
