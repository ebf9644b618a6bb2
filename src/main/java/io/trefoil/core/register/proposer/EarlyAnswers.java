package io.trefoil.core.register.proposer;

import io.trefoil.core.model.NodeId;
import io.trefoil.core.register.protocol.RegisterMessage.Applied;
import io.trefoil.core.register.protocol.RegisterMessage.Vote;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.ring.Quorum;
import io.trefoil.core.ring.ReplicaSet;
import java.util.List;
import java.util.Optional;

/// The answers of a round that leave before it is chosen, as [Vote]s. They go to the coordinators
/// that are voters themselves, and so can complete the quorum without asking the proposer.
///
/// An early answer costs a message, and saves a round trip. So it is sent only if a round trip
/// takes a millisecond or more.
final class EarlyAnswers {
  /// The answers of a larger proposal are not worth sending twice.
  private static final int MAX_BYTES = 16 << 10;

  /// Those of the proposer and of the coordinator.
  private static final int VOTES = 2;

  private final Evaluation evaluation;
  private final List<Submission> batches;

  EarlyAnswers(ProposerContext context, RoundWork work, Evaluation evaluation) {
    ReplicaSet voters = context.trips().voters(work.topic().partition());
    boolean pays =
        context.directory().distanceMillis() > 0
            && context.directory().version() >= Vote.VERSION
            && Quorum.isMetByAnyTwo(voters)
            && voters.contains(context.self())
            && evaluation.proposal().payloadBytes() <= MAX_BYTES;
    this.evaluation = evaluation;
    this.batches =
        pays
            ? work.batches().stream()
                .filter(each -> !evaluation.postponed().contains(each))
                .filter(each -> !each.coordinator().id().equals(context.self()))
                .filter(each -> voters.contains(each.coordinator().id()))
                .toList()
            : List.of();
  }

  /// A coordinator that must be asked to accept, even if the proposal goes only to a quorum.
  Optional<NodeId> firstCoordinator() {
    return batches.stream().findFirst().map(each -> each.coordinator().id());
  }

  /// Call this once the proposer's own replica has voted for the proposal.
  void send(RegisterTurn turn) {
    for (Submission each : batches) {
      if (evaluation.answer(each, VOTES).orElse(null) instanceof Applied answer) {
        turn.send(each.coordinator(), new Vote(answer));
      }
    }
  }
}
