package io.trefoil.simulation.invariant;

import io.trefoil.core.machine.Input;
import io.trefoil.core.map.MapMachine;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.node.Alarm;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// When a map continues with survivors, none of the old voters that it leaves out may ever vote by
/// an older map again. They could form a quorum that the survivors know nothing about. Targets of a
/// move under way do not matter, because they are no quorum without old voters.
final class LeasesLapse implements AdoptionObserver {

  private static final String RULE = "a voter that a partition went on without does not vote";

  private final World world;
  private Optional<ClusterMap> last = Optional.empty();

  /// The last epoch in which a partition went on without a node.
  private final Map<NodeId, Long> leftOut = new TreeMap<>();

  LeasesLapse(World world) {
    this.world = world;
  }

  @Override
  public void adopted(Host host, ClusterMap map) {
    if (last.filter(known -> known.epoch() >= map.epoch()).isEmpty()) {
      last.ifPresent(before -> compare(before, map));
      last = Optional.of(map);
    }
  }

  private void compare(ClusterMap before, ClusterMap map) {
    for (int partition = 0; partition < map.replicaSets().size(); partition++) {
      ReplicaSet set = map.replicaSet(partition);
      if (set.forced() == map.epoch()) {
        List<NodeId> lost = new ArrayList<>(before.replicaSet(partition).old());
        lost.removeAll(set.old());
        lost.forEach(node -> leftOut.put(node, map.epoch()));
      }
    }
  }

  /// A node votes only when it handles an input.
  @Override
  public void delivered(Host host, Input<Envelope, Alarm> input, long nanos) {
    Long epoch = leftOut.isEmpty() ? null : leftOut.get(host.id());
    if (epoch != null) {
      MapMachine maps = host.node().maps();
      if (maps.epoch() < epoch && maps.mayVote(host.clock().at(nanos))) {
        world.violated(
            RULE, host + " may vote, but a partition went on without it in epoch " + epoch);
      }
    }
  }
}
