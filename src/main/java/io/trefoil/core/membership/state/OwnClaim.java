package io.trefoil.core.membership.state;

import io.trefoil.core.membership.protocol.Claim;
import io.trefoil.core.membership.protocol.NodeMetadata;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.NodeId;
import java.time.Duration;

/// This node's claim about itself. Only this node raises its incarnation.
public final class OwnClaim {

  private Claim claim;
  private boolean isReplaced;

  public OwnClaim(NodeId id, long run, NodeMetadata metadata) {
    claim = Claim.own(id, run, 0, MemberState.ALIVE, metadata);
  }

  public Claim claim() {
    return claim;
  }

  NodeId id() {
    return claim.subject();
  }

  public boolean isSelf(NodeId node) {
    return claim.subject().equals(node);
  }

  /// Whether the node takes part in the protocol: false after it announced that it leaves or
  /// restarts.
  public boolean isParticipating() {
    return claim.state() == MemberState.ALIVE;
  }

  /// Whether members know a later run of this node at its address. Its data directory was then
  /// replaced by an older copy, and what it promised since is lost.
  public boolean isReplaced() {
    return isReplaced;
  }

  /// A member knows a later run of this node.
  ///
  /// @return whether that is new
  public boolean replaced() {
    boolean isNew = !isReplaced;
    isReplaced = true;
    return isNew;
  }

  /// Refutes a claim about this node that is stronger than its own, by raising the incarnation.
  ///
  /// A claim about another run is ignored, because no incarnation can override it. The incarnation
  /// rises by a limited step ([Claim#incarnationAgainst]), so a claim far above it takes several
  /// refutations. Nodes that still believe that claim repeat it, which causes the next step.
  ///
  /// @return whether there was something to refute
  boolean refute(Claim heard) {
    if (heard.run() != claim.run() || !heard.overrides(claim)) {
      return false;
    }
    claim = withState(claim.state(), claim.incarnationAgainst(heard), claim.absence());
    return true;
  }

  /// Announces that this node leaves or restarts. The incarnation rises, so that accusations under
  /// way do not override the announcement.
  ///
  /// @param state left or restarting
  /// @param absence zero unless restarting
  public void depart(MemberState state, Duration absence) {
    claim = withState(state, claim.incarnation() + 1, absence);
  }

  /// This node has a map of the cluster with this id.
  public void joined(long clusterId) {
    describe(claim.metadata().in(clusterId));
  }

  /// Changes metadata that is not evidence.
  public void describe(NodeMetadata metadata) {
    claim =
        new Claim(
            claim.subject(),
            claim.run(),
            claim.incarnation(),
            claim.state(),
            claim.accuser(),
            claim.absence(),
            metadata);
  }

  /// Raises the incarnation, so that the claim about this node spreads by gossip.
  public void raiseIncarnation() {
    claim = withState(claim.state(), claim.incarnation() + 1, claim.absence());
  }

  private Claim withState(MemberState state, long incarnation, Duration absence) {
    return new Claim(
        claim.subject(),
        claim.run(),
        incarnation,
        state,
        claim.accuser(),
        absence,
        claim.metadata());
  }
}
