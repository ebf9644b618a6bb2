package io.trefoil.core.register.coordinator;

import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.register.protocol.RegisterMessage.Delegated;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.protocol.RoundId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// The operations that other coordinators delegated to this one in this run: which are open, and
/// how the last ones ended, for a sender whose answer was lost.
///
/// **No operation runs twice**, although messages are repeated and memory is bounded:
/// - The last [#OPERATIONS] are known one by one.
/// - Of those that were forgotten, the highest number of each sender is kept. A sender's numbers
///   only rise, in later runs too, so whatever is not above that number may have run. It is
///   dropped.
/// - Of at most [#SENDERS] senders that number is kept. It is never forgotten in this run. Any
///   other sender is told that this node is not ready, and then runs its operations itself. That is
///   safe because a sender, once refused, is refused for the rest of the run: no copy of a message
///   can be accepted later.
/// - A later run of this node knows nothing of all this, and ignores messages to an earlier run.
final class Delegations {

  /// How many operations are known one by one.
  static final int OPERATIONS = 4_096;

  /// How many nodes may delegate to this one in one run.
  static final int SENDERS = 20_000;

  /// The largest value of a read that is remembered.
  private static final int FOUND_BYTES = 1_024;

  private record Delegation(NodeId sender, RoundId roundId) {}

  /// The answers; empty for an operation that is still open, or whose answer is not repeated.
  private final Map<Delegation, Optional<Delegated>> operations = new LinkedHashMap<>();

  /// The highest operation number of each sender that was forgotten; 0 if none was.
  private final Map<NodeId, Long> forgottenUpTo = new LinkedHashMap<>();

  /// Takes note of an operation.
  ///
  /// @return whether it is to be run; if not, its answer is sent again if there is one
  boolean begin(Peer from, RoundId roundId, RegisterTurn turn) {
    Delegation operation = new Delegation(from.id(), roundId);
    Optional<Delegated> known = operations.get(operation);
    if (known != null) {
      known.ifPresent(answer -> turn.send(from, answer));
      return false;
    }
    if (!forgottenUpTo.containsKey(from.id()) && forgottenUpTo.size() >= SENDERS) {
      turn.send(from, new Delegated(roundId, new Outcome.NotDone(new Outcome.Reason.NotReady())));
      return false;
    }
    if (roundId.operation() <= forgottenUpTo.computeIfAbsent(from.id(), _ -> 0L)) {
      return false;
    }
    makeRoom();
    operations.put(operation, Optional.empty());
    return true;
  }

  /// The operation ended. Its answer is remembered without the value of a refused write. A large
  /// value that was read is sent once: it goes by a stream, which seldom loses it.
  void end(Peer to, Delegated answer, RegisterTurn turn) {
    if (answer.outcome().foundBytes() <= FOUND_BYTES) {
      Delegated known = new Delegated(answer.roundId(), answer.outcome().withoutValue());
      operations.replace(new Delegation(to.id(), answer.roundId()), Optional.of(known));
    }
    turn.send(to, answer);
  }

  private void makeRoom() {
    if (operations.size() >= OPERATIONS) {
      Delegation eldest = operations.keySet().iterator().next();
      operations.remove(eldest);
      forgottenUpTo.merge(eldest.sender(), eldest.roundId().operation(), Math::max);
    }
  }
}
