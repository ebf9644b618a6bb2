package io.trefoil.core.map;

import io.trefoil.core.machine.Now;
import io.trefoil.core.map.protocol.Liveness;
import io.trefoil.core.map.protocol.Liveness.Presence;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapMessage.StoreProgress;
import io.trefoil.core.map.protocol.NodeView;
import io.trefoil.core.map.protocol.ReplicaReport;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Surroundings as a test says they are.
public final class Neighbourhood implements NodeView {

  private final List<Liveness> byId = new ArrayList<>();

  /// Nodes that membership has not found yet. Only the map has their addresses.
  final List<NodeId> unfound = new ArrayList<>();

  ReplicaReport replicaReport = ReplicaReport.nothing(1);
  boolean isolated;
  public boolean isSteady;
  private long looks;

  /// All of these answer.
  static Neighbourhood of(MapMember... members) {
    var neighbourhood = new Neighbourhood();
    for (var member : members) {
      neighbourhood.see(member, Presence.ALIVE, Duration.ZERO);
    }
    return neighbourhood;
  }

  /// Replaces what was seen of a node.
  public void see(MapMember member, Presence presence, Duration since) {
    byId.removeIf(observed -> observed.member().id().equals(member.id()));
    byId.add(new Liveness(member, presence, since.toNanos(), false));
  }

  @Override
  public List<Liveness> liveness(Now now) {
    return byId.stream().filter(seen -> !unfound.contains(seen.member().id())).toList();
  }

  /// Tests change what is seen in many ways, so it counts as changed unless it [#isSteady].
  @Override
  public long livenessChanges() {
    return isSteady ? looks : ++looks;
  }

  @Override
  public Peer peer(NodeId node) {
    return byId.stream()
        .map(Liveness::member)
        .filter(member -> member.id().equals(node))
        .findFirst()
        .map(member -> new Peer(node, member.address()))
        .orElseThrow();
  }

  @Override
  public boolean isIsolated() {
    return isolated;
  }

  @Override
  public StoreProgress store() {
    return new StoreProgress(1, 1, 0, 0);
  }

  @Override
  public ReplicaReport progress() {
    return replicaReport;
  }
}
