package io.trefoil.core.register.quorum;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.OperationKind;
import io.trefoil.core.model.Record;
import io.trefoil.core.register.protocol.KeyLocation;
import io.trefoil.core.register.protocol.RegisterMessage.Ask;
import io.trefoil.core.register.protocol.RegisterMessage.Read;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.protocol.RoundId;
import java.util.List;
import java.util.Optional;

/// A linearizable read that writes nothing. If a quorum reports the same accepted ballot, its
/// record is chosen, and nothing later was acknowledged before the read began.
///
/// Only the nearest quorum is asked at first, and only its first voter for the record. The other
/// voters are asked if these differ, refuse or are late (decision 0047).
public abstract class QuorumRead extends RoundTrip {

  private final OperationKind kind;

  /// @param kind why the voters are asked, for their logs
  protected QuorumRead(RoundTrips trips, Topic topic, OperationKind kind) {
    super(trips, topic);
    this.kind = kind;
  }

  /// The read has its answer.
  ///
  /// @param record empty if the key has no value
  protected abstract void found(Optional<Record> record, RegisterTurn turn);

  /// The voters differ, or the value has expired. Only a round of a proposer can answer.
  protected abstract void undecided(RegisterTurn turn);

  @Override
  protected final Ask question(RoundId roundId, KeyLocation location) {
    return new Read(roundId, location, kind, false);
  }

  @Override
  protected final Ask shortQuestion(Ask question) {
    return new Read(question.roundId(), question.location(), kind, true);
  }

  @Override
  protected List<NodeId> recipients() {
    return trips.live().nearestQuorumOf(tally.voters());
  }

  @Override
  protected void advance(boolean late, RegisterTurn turn) {
    if (!tally.isQuorum()) {
      return;
    }
    long wallMillis = trips.wallMillis(turn.now());
    Optional<Record> newest = tally.newestRecord();
    Ballot highest = tally.highestAccepted();
    // A ballot without its record does not say that the key is absent (!).
    boolean isChosen =
        tally.isChosen(highest) && (newest.isPresent() || highest.equals(Ballot.ZERO));
    if (isChosen && newest.filter(record -> record.isExpiredAt(wallMillis)).isEmpty()) {
      close(turn);
      found(newest.filter(record -> record.visibleAt(wallMillis)), turn);
    } else if (isChosen || late || trips.live().haveAnswered(tally)) {
      close(turn);
      undecided(turn);
    } else {
      askOthers(turn);
    }
  }
}
