package io.trefoil.core.register.proposer;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.DedupState;
import io.trefoil.core.model.StoredOutcome;
import io.trefoil.core.register.protocol.RegisterMessage.StoreOutcomes;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.quorum.RoundTrip;
import java.util.List;
import java.util.function.Consumer;

/// Moves the outcomes of a busy key from its dedup state to its idempotency table.
///
/// Every round sends and stores the whole dedup state, so a key that gets many changes with an
/// Idempotency-Key would become slower with each of them. The table has one row for each outcome,
/// which is written once.
///
/// A move has two steps. First a quorum stores the rows, while the rounds of the key go on. Then a
/// later round drops the outcomes from the dedup state. In the other order, lost packets could
/// leave an outcome in neither place, and a client's retry would be applied a second time
/// ([Rule#STORE_OUTCOMES_BEFORE_DROPPING]).
final class OutcomeOffloader {

  /// A dedup state with more outcomes of plain Idempotency-Keys than this is offloaded.
  private static final int MAX_PLAIN_OUTCOMES = 16;

  /// So is one with more outcomes than this in all. Those of sessions are replaced, and do not pile
  /// up.
  private static final int MAX_OUTCOMES = 128;

  /// So is one whose outcomes have more bytes of replies than this.
  private static final int MAX_REPLY_BYTES = 4 << 10;

  private final ProposerContext context;
  private final Consumer<RegisterTurn> finished;
  private List<StoredOutcome> offloaded = List.of();
  private boolean isWriting;

  /// @param finished runs when an attempt to store rows has ended, with or without success
  OutcomeOffloader(ProposerContext context, Consumer<RegisterTurn> finished) {
    this.context = context;
    this.finished = finished;
  }

  /// The outcomes that a quorum has in the table, and that no chosen round has dropped yet.
  List<StoredOutcome> offloaded() {
    return offloaded;
  }

  /// Whether rows are on their way to the voters.
  boolean isWriting() {
    return isWriting;
  }

  /// A round was chosen. Starts a move if its dedup state has too many outcomes.
  ///
  /// Only chosen outcomes may be moved. A row for a change that is never chosen would tell a
  /// retrying client that its change was done.
  void chosen(RoundWork work, DedupState chosen, RegisterTurn turn) {
    if (offloaded == work.offloaded()) {
      offloaded = List.of();
    }
    List<StoredOutcome> outcomes = chosen.outcomes();
    boolean isLarge =
        outcomes.size() > MAX_OUTCOMES
            || outcomes.size() > MAX_PLAIN_OUTCOMES
                && outcomes.stream().filter(each -> each.sequence() == 0).count()
                    > MAX_PLAIN_OUTCOMES
            || StoredOutcome.replyBytes(outcomes) > MAX_REPLY_BYTES;
    if (isLarge && !isWriting && offloaded.isEmpty()) {
      write(work.topic(), outcomes, turn);
    }
  }

  private void write(RoundTrip.Topic of, List<StoredOutcome> outcomes, RegisterTurn turn) {
    isWriting = true;
    if (!context.rules().contains(Rule.STORE_OUTCOMES_BEFORE_DROPPING)) {
      offloaded = outcomes;
    }
    List<StoredOutcome> rows =
        outcomes.stream().map(each -> context.retention().renewed(each, turn.now())).toList();
    new QuorumCall(
            context.trips(),
            Proposer.backgroundTopic(of.key(), of.partition(), turn),
            QuorumCall.Audience.LIVE,
            (id, location) -> new StoreOutcomes(id, location, rows),
            (_, later) -> written(outcomes, later),
            (_, later) -> written(List.of(), later))
        .carrying(StoredOutcome.replyBytes(rows))
        .ask(turn);
  }

  private void written(List<StoredOutcome> stored, RegisterTurn turn) {
    isWriting = false;
    offloaded = stored;
    finished.accept(turn);
  }
}
