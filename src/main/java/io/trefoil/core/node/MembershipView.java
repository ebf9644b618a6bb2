package io.trefoil.core.node;

import io.trefoil.core.machine.Now;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.Liveness;
import io.trefoil.core.map.protocol.Liveness.Presence;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapMessage.StoreProgress;
import io.trefoil.core.map.protocol.NodeView;
import io.trefoil.core.map.protocol.ReplicaReport;
import io.trefoil.core.membership.Swim;
import io.trefoil.core.membership.protocol.Claim;
import io.trefoil.core.membership.protocol.NodeMetadata;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// The node as the map machine sees it: liveness from membership, and the state of the replicas
/// from stabilization.
final class MembershipView implements NodeView {

  private final Peer self;
  private final Swim membership;
  private final Supplier<Optional<ClusterMap>> map;
  private final Supplier<ReplicaReport> replicaReport;
  private final Supplier<StoreProgress> store;

  /// @param map the map in force, for members that membership does not know
  /// @param replicaReport the state of the replicas
  /// @param store how far the store has come
  MembershipView(
      Peer self,
      Swim membership,
      Supplier<Optional<ClusterMap>> map,
      Supplier<ReplicaReport> replicaReport,
      Supplier<StoreProgress> store) {
    this.store = store;
    this.replicaReport = replicaReport;
    this.self = self;
    this.membership = membership;
    this.map = map;
  }

  @Override
  public List<Liveness> liveness(Now now) {
    return membership.members().stream().map(claim -> liveness(claim, now)).toList();
  }

  @Override
  public long livenessChanges() {
    return membership.changes();
  }

  @Override
  public Peer peer(NodeId node) {
    if (node.equals(self.id())) {
      return self;
    }
    var address =
        membership
            .addressOf(node)
            .or(() -> map.get().flatMap(known -> known.member(node)).map(MapMember::address));
    return new Peer(node, address.orElse(self.address()));
  }

  @Override
  public boolean isIsolated() {
    return membership.isIsolated();
  }

  @Override
  public StoreProgress store() {
    return store.get();
  }

  @Override
  public ReplicaReport progress() {
    return replicaReport.get();
  }

  private Liveness liveness(Claim claim, Now now) {
    NodeMetadata metadata = claim.metadata();
    var member =
        MapMember.active(
            claim.subject(),
            metadata.name(),
            metadata.zone(),
            metadata.weight(),
            metadata.address());
    long unreachableNanos = membership.unreachableNanos(claim.subject(), now);
    return new Liveness(
        member,
        presence(claim.state()),
        unreachableNanos,
        metadata.isFull(),
        metadata.responsiveness().isStarting(),
        metadata.wireVersion());
  }

  private static Presence presence(MemberState state) {
    return switch (state) {
      case ALIVE -> Presence.ALIVE;
      case RESTARTING, SUSPECT -> Presence.UNREACHABLE;
      case DEAD -> Presence.DEAD;
      case LEFT -> Presence.LEFT;
    };
  }
}
