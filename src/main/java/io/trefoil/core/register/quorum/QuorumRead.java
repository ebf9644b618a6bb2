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

/// A linearizable read that writes nothing.
///
/// If a quorum reports the same accepted ballot, the record of that ballot is chosen. And no later
/// write was acknowledged before the read began, because the quorum of such a write would share a
/// voter with ours, and that voter would have reported the later ballot.
///
/// A voter with a full disk misses writes, and may be unable to store them later. So beside such a
/// voter, it is enough that the voter with the highest ballot knows that this was chosen.
///
/// At first only the nearest quorum is asked, and only its first voter sends the record; the others
/// send their ballots. The remaining voters are asked if these disagree or are late
/// (docs/internals/registers.md).
public abstract class QuorumRead extends RoundTrip {

  private final OperationKind kind;

  /// Whether a voter has been late. If the others then disagree, it is not waited for again.
  private boolean wasLate;

  /// @param kind why the voters are asked, for their logs
  protected QuorumRead(RoundTrips trips, Topic topic, OperationKind kind) {
    super(trips, topic);
    this.kind = kind;
  }

  /// The read has its answer.
  ///
  /// @param record empty if the key has no value
  protected abstract void found(Optional<Record> record, RegisterTurn turn);

  /// The voters differ, the value has expired, or the key is locked. Only a round of a proposer can
  /// answer.
  protected abstract void undecided(RegisterTurn turn);

  @Override
  protected Ask question(RoundId roundId, KeyLocation location) {
    return new Read(roundId, location, kind, false, trips.live().isAnyFull(tally.voters()));
  }

  @Override
  protected final Ask shortQuestion(Ask question) {
    return ((Read) question).asksIfChosen()
        ? question
        : new Read(question.roundId(), question.location(), kind, true);
  }

  @Override
  protected List<NodeId> recipients() {
    return trips.live().nearestQuorumOf(tally.voters());
  }

  @Override
  protected void advance(boolean late, RegisterTurn turn) {
    wasLate |= late;
    if (!tally.isQuorum()) {
      return;
    }
    long wallMillis = trips.wallMillis(turn.now());
    Optional<Record> newest = tally.newestRecord();
    Ballot highest = tally.highestAccepted();
    // A quorum may agree on a ballot although the one voter that was asked for the record has not
    // answered. That does not mean that the key is absent, so we ask the others for the record
    // (LargeValuesTest.ballotsOfAQuorumDoNotSayThatTheKeyIsAbsent).
    boolean isChosen =
        (tally.isChosen(highest) || tally.isReportedChosen(highest))
            && (newest.isPresent() || highest.equals(Ballot.ZERO));
    if (isChosen
        && newest
            .filter(record -> record.isExpiredAt(wallMillis) || trips.mustWaitFor(record))
            .isEmpty()) {
      close(turn);
      found(newest.filter(record -> record.visibleAt(wallMillis)), turn);
    } else if (isChosen || wasLate || trips.live().haveAnswered(tally)) {
      close(turn);
      undecided(turn);
    } else {
      askOthers(turn);
    }
  }
}
