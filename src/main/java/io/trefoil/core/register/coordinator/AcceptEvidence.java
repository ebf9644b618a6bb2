package io.trefoil.core.register.coordinator;

import io.trefoil.core.machine.Now;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.register.coordinator.OpenOperation.Attempt;
import io.trefoil.core.register.protocol.OperationHistory;
import io.trefoil.core.register.protocol.RegisterMessage.Promised;
import io.trefoil.core.ring.Quorum;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// What the promises prove about an operation whose record was sent earlier and is no longer the
/// highest: it happened, it never will, or neither.
final class AcceptEvidence {

  /// Room for rounding.
  private static final long SPAN_MARGIN_MILLIS = 100;

  private final OpenOperation operation;
  private final Map<NodeId, Promised> promises;

  AcceptEvidence(OpenOperation operation, Map<NodeId, Promised> promises) {
    this.operation = operation;
    this.promises = promises;
  }

  /// How many voters accepted the operation's record under one and the same ballot of this epoch,
  /// if they are a quorum; else 0. A quorum proves that it happened and was overwritten since.
  int acceptances() {
    return promises.values().stream()
        .flatMap(promise -> promise.history().accepted().stream())
        .distinct()
        .map(this::acceptedUnder)
        .filter(nodes -> Quorum.isMet(operation.tally.voters(), nodes))
        .mapToInt(List::size)
        .findFirst()
        .orElse(0);
  }

  private List<NodeId> acceptedUnder(Ballot ballot) {
    List<NodeId> nodes = new ArrayList<>(promises.size());
    if (ballot.epoch() == operation.tally.voters().epoch()) {
      promises.forEach(
          (node, promise) -> {
            if (promise.history().accepted().filter(ballot::equals).isPresent()) {
              nodes.add(node);
            }
          });
    }
    return nodes;
  }

  /// Whether no record of the operation was chosen and none will be. Another coordinator may have
  /// found the record at one voter and completed it, in any epoch since it was sent. So this is
  /// proven only if the voters that accepted none block every quorum of all these epochs. Their
  /// memory must reach back to the first attempt, also if their clocks are faster than this one.
  /// All of them have promised a higher ballot since, in this epoch, and the operation now builds
  /// on a different record.
  boolean isNever(Attempt attempt, Now now) {
    long elapsed = Now.longestElsewhere(now.nanosSince(attempt.at())) / 1_000_000;
    List<NodeId> without = new ArrayList<>(promises.size());
    promises.forEach(
        (node, promise) -> {
          OperationHistory memory = promise.history();
          boolean reachesBack = memory.spanMillis() > elapsed + SPAN_MARGIN_MILLIS;
          if (memory.accepted().isEmpty() && reachesBack) {
            without.add(node);
          }
        });
    return Quorum.isBlocked(attempt.voters(), without)
        && Quorum.isBlocked(operation.tally.voters(), without);
  }
}
