package io.trefoil.core.register.proposer;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.register.protocol.KeyLocation;
import io.trefoil.core.register.protocol.Proposal;
import io.trefoil.core.register.protocol.RegisterMessage.Accept;
import io.trefoil.core.register.protocol.RegisterMessage.Ask;
import io.trefoil.core.register.protocol.RegisterMessage.Holders;
import io.trefoil.core.register.protocol.RegisterMessage.Settled;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.protocol.RoundId;
import io.trefoil.core.register.quorum.RoundTrip;
import java.util.Collection;

/// Asks the voters to accept a proposal. Once a quorum has, the round is over, and the other voters
/// are asked for a while longer. If all have it, they are told so.
final class Acceptance extends RoundTrip {

  private final KeyQueue queue;
  private final Proposer proposer;
  private final Proposal proposal;

  /// Null once the proposal is chosen, so that the round's values are not kept.
  private PaxosRound round;

  Acceptance(KeyQueue queue, PaxosRound round, Topic topic, Proposal proposal) {
    super(queue.proposer.context.trips(), topic);
    this.queue = queue;
    this.proposer = queue.proposer;
    this.round = round;
    this.proposal = proposal;
  }

  @Override
  protected Ask question(RoundId roundId, KeyLocation location) {
    return new Accept(roundId, location, proposal);
  }

  @Override
  protected int valueBytes() {
    return proposal.payloadBytes();
  }

  @Override
  protected void advance(boolean late, RegisterTurn turn) {
    if (tally.isRefused() && tally.highestBid().withStep(0).above(queue.proposed)) {
      proposer.endTerm(topic.key());
    }
    if (round != null && tally.isQuorum()) {
      chosen(turn);
    }
    if (round == null ? hasLingeredEnough(late) : tally.isLost() || late && tally.isRefused()) {
      close(turn);
      expired(turn);
    }
  }

  private void chosen(RegisterTurn turn) {
    proposer.lingering.take(bytes());
    if (!proposer.context.rules().contains(Rule.COLLECT_WHAT_ALL_HOLD)) {
      settle(Holders.ALL, tally.voters().all(), turn);
    }
    PaxosRound won = round;
    round = null;
    won.chosen(proposal, tally.granted().size(), turn);
  }

  /// A proposal is not repeated once a later one is under way.
  private boolean hasLingeredEnough(boolean late) {
    return trips.live().haveAnswered(tally)
        || tally.isRefused()
        || proposer.lingering.isUsedUp()
        || late && queue.proposed.above(proposal.ballot());
  }

  @Override
  protected void votersChanged(RegisterTurn turn) {
    close(turn);
    expired(turn);
  }

  @Override
  protected void expired(RegisterTurn turn) {
    if (round != null) {
      round.failed(tally, turn);
      return;
    }
    proposer.lingering.giveBack(bytes());
    if (tally.isUnanimous()) {
      settle(Holders.ALL, tally.voters().all(), turn);
    } else if (proposal.record().value().isEmpty()) {
      settle(Holders.QUORUM, tally.granted().keySet(), turn);
    }
  }

  private int bytes() {
    return Submission.BYTES + proposal.record().valueBytes() + proposal.dedupState().bytes();
  }

  private void settle(Holders holders, Collection<NodeId> voters, RegisterTurn turn) {
    var settled = new Settled(topic.key(), topic.partition(), proposal.ballot());
    proposer.context.settler().add(holders, voters, settled, turn);
  }
}
