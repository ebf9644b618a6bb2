package io.trefoil.core.map.consensus;

import io.trefoil.core.map.protocol.GenesisSettings;
import io.trefoil.core.map.protocol.MapBallot;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapMessage;
import io.trefoil.core.map.protocol.MapMessage.GenesisAccept;
import io.trefoil.core.map.protocol.MapMessage.GenesisAccepted;
import io.trefoil.core.map.protocol.MapMessage.GenesisOutbid;
import io.trefoil.core.map.protocol.MapMessage.GenesisPrepare;
import io.trefoil.core.map.protocol.MapMessage.GenesisPromised;
import io.trefoil.core.map.protocol.MapWrite.GenesisVote;
import io.trefoil.core.model.Address;
import java.util.List;
import java.util.Optional;

/// A seed as an acceptor of Paxos for the first map. It returns answers; the caller sends them when
/// the vote is on disk.
///
/// It accepts only under exactly the ballot that it promised, while Paxos also allows higher ones.
/// The proposer has asked every seed, so this costs nothing. It keeps a seed that restarted with an
/// empty disk from accepting a ballot that it did not promise.
final class GenesisAcceptor {

  private final MapMember self;
  private final GenesisSettings settings;
  private GenesisVote vote;
  private boolean dirty;

  GenesisAcceptor(MapMember self, GenesisSettings settings, GenesisVote vote) {
    this.settings = settings;
    this.self = self;
    this.vote = vote;
  }

  /// The vote, if it has changed since the last call. The caller must write it to disk.
  Optional<GenesisVote> changed() {
    boolean changed = dirty;
    dirty = false;
    return changed ? Optional.of(vote) : Optional.empty();
  }

  /// Promises to accept nothing under a lower ballot, and reports what it has accepted.
  MapMessage answer(GenesisPrepare genesisPrepare) {
    var ballot = genesisPrepare.ballot();
    if (ballot.compareTo(vote.promised()) < 0) {
      return new GenesisOutbid(ballot, vote.promised());
    }
    if (!ballot.equals(vote.promised())) {
      change(new GenesisVote(ballot, vote.accepted(), vote.proposal()));
    }
    return new GenesisPromised(
        ballot,
        self,
        genesisPrepare.seeds(),
        vote.accepted(),
        vote.proposal(),
        settings.maxVersion(),
        settings.awaitsRestore());
  }

  /// The answer that promises nothing, and only says that there is no map here.
  GenesisPromised nothingKnown(List<Address> seeds) {
    return new GenesisPromised(
        MapBallot.ZERO,
        self,
        seeds,
        MapBallot.ZERO,
        Optional.empty(),
        settings.maxVersion(),
        settings.awaitsRestore());
  }

  /// Accepts under the promised ballot. Empty for a higher ballot: the proposer has the promise of
  /// an earlier node at this address, whose disk is lost.
  Optional<MapMessage> answer(GenesisAccept genesisAccept) {
    var ballot = genesisAccept.ballot();
    int order = ballot.compareTo(vote.promised());
    if (order < 0) {
      return Optional.of(new GenesisOutbid(ballot, vote.promised()));
    }
    if (order > 0) {
      return Optional.empty();
    }
    if (!ballot.equals(vote.accepted())) {
      change(new GenesisVote(ballot, ballot, Optional.of(genesisAccept.map())));
    }
    return Optional.of(new GenesisAccepted(ballot, self.id()));
  }

  private void change(GenesisVote next) {
    vote = next;
    dirty = true;
  }
}
