package io.trefoil.core.register.coordinator;

import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.OperationKind;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.register.protocol.KeyLocation;
import io.trefoil.core.register.protocol.RegisterMessage.Answer;
import io.trefoil.core.register.protocol.RegisterMessage.Applied;
import io.trefoil.core.register.protocol.RegisterMessage.Ask;
import io.trefoil.core.register.protocol.RegisterMessage.Read;
import io.trefoil.core.register.protocol.RegisterMessage.Reported;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.protocol.RoundId;
import io.trefoil.core.register.quorum.RoundTrip;
import io.trefoil.core.register.quorum.RoundTrips;

/// Holds back the answer to a change that is done, until every voter has it or the time is over.
/// The key's next batch does not wait for that.
final class AllVotersWait extends RoundTrip {

  private final OpenOperation operation;
  private final ChangeResult result;
  private final Applied applied;

  AllVotersWait(RoundTrips trips, OpenOperation operation, ChangeResult result, Applied applied) {
    super(trips, operation.topic);
    this.operation = operation;
    this.result = result;
    this.applied = applied;
  }

  @Override
  protected Ask question(RoundId roundId, KeyLocation location) {
    return new Read(roundId, location, OperationKind.REPAIR, false);
  }

  /// Whatever is accepted above a chosen ballot builds on it.
  @Override
  protected boolean counts(Answer answer) {
    return answer instanceof Reported reported && !applied.ballot().above(reported.accepted());
  }

  @Override
  protected void advance(boolean late, RegisterTurn turn) {
    if (tally.isUnanimous()) {
      close(turn);
      expired(turn);
    }
  }

  @Override
  protected void expired(RegisterTurn turn) {
    operation.answer(
        Outcome.of(result, Math.max(applied.acknowledgements(), tally.granted().size())), turn);
  }
}
