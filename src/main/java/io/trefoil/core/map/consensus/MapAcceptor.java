package io.trefoil.core.map.consensus;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapBallot;
import io.trefoil.core.map.protocol.MapMessage.Accept;
import io.trefoil.core.map.protocol.MapMessage.Accepted;
import io.trefoil.core.map.protocol.MapMessage.OfCouncil;
import io.trefoil.core.map.protocol.MapMessage.Outbid;
import io.trefoil.core.map.protocol.MapMessage.Prepare;
import io.trefoil.core.map.protocol.MapMessage.Promised;
import io.trefoil.core.map.protocol.MapWrite.CouncilVote;
import java.util.Optional;
import java.util.Set;

/// A council member as an acceptor of Paxos for the next map. It returns answers; the caller sends
/// them when the vote is on disk.
final class MapAcceptor {

  private final Set<Rule> rules;
  private final long nonce;
  private CouncilVote vote;
  private boolean dirty;

  /// @param vote the vote found on disk
  /// @param nonce a random number that is sent with every promise
  MapAcceptor(CouncilVote vote, long nonce, Set<Rule> rules) {
    this.nonce = nonce;
    this.vote = vote;
    this.rules = rules;
  }

  /// The map of another epoch is now to be decided. A vote on an earlier one is void.
  void begin(long epoch) {
    if (vote.epoch() != epoch) {
      vote = CouncilVote.none(epoch);
      dirty = false;
    }
  }

  /// The vote, if it has changed since the last call. The caller must write it to disk.
  Optional<CouncilVote> changed() {
    boolean changed = dirty;
    dirty = false;
    return changed ? Optional.of(vote) : Optional.empty();
  }

  /// The highest ballot promised.
  MapBallot promised() {
    return vote.promised();
  }

  /// The map that this member has accepted, if it may still be undecided.
  Optional<ClusterMap> accepted() {
    return vote.proposal();
  }

  /// Promises to accept nothing under a lower ballot, and reports what it has accepted.
  OfCouncil answer(Prepare prepare) {
    var ballot = prepare.ballot();
    if (ballot.compareTo(vote.promised()) < 0) {
      return new Outbid(vote.epoch(), ballot, vote.promised());
    }
    if (!ballot.equals(vote.promised())) {
      change(new CouncilVote(vote.epoch(), ballot, vote.accepted(), vote.proposal()));
    }
    return new Promised(vote.epoch(), ballot, vote.accepted(), vote.proposal(), nonce);
  }

  /// Whether the proposer has received a promise of this member. Anybody could send a proposal, and
  /// a proposal that one member has accepted may be finished by others.
  boolean isInvited(Accept accept) {
    return accept.nonces().contains(nonce) || !rules.contains(Rule.CHECK_NONCES);
  }

  /// Accepts, unless it has promised a higher ballot.
  OfCouncil answer(Accept accept) {
    var ballot = accept.ballot();
    if (ballot.compareTo(vote.promised()) < 0 && rules.contains(Rule.KEEP_COUNCIL_PROMISES)) {
      return new Outbid(vote.epoch(), ballot, vote.promised());
    }
    if (!ballot.equals(vote.accepted())) {
      change(new CouncilVote(vote.epoch(), ballot, ballot, Optional.of(accept.map())));
    }
    return new Accepted(vote.epoch(), ballot);
  }

  private void change(CouncilVote next) {
    vote = next;
    dirty = true;
  }
}
