package io.trefoil.simulation.invariant;

import io.trefoil.core.machine.Input;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.node.Alarm;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Node;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.World;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// A node that was added to a running cluster is not ready before it has had a complete replica of
/// every partition that the ring assigns to it. The ring may change again before the node learns
/// that its join has ended, so the share of any map since its admission counts.
final class ReadyMeansFilled implements AdoptionObserver {

  private static final String RULE = "a new node is ready only when it holds its whole share";

  private final World world;
  private Optional<ClusterMap> last = Optional.empty();

  /// The added nodes that have not been ready since.
  private final Map<NodeId, Newcomer> newcomers = new TreeMap<>();

  /// @param maps the maps from its admission on, in order
  /// @param filled the partitions of which it has had a complete replica
  private record Newcomer(List<ClusterMap> maps, BitSet filled) {}

  ReadyMeansFilled(World world) {
    this.world = world;
  }

  @Override
  public void adopted(Host host, ClusterMap map) {
    if (last.filter(known -> known.epoch() >= map.epoch()).isPresent()) {
      return;
    }
    newcomers.keySet().removeIf(node -> !map.contains(node));
    map.members().stream()
        .map(MapMember::id)
        .filter(node -> last.filter(before -> !before.contains(node)).isPresent())
        .forEach(node -> newcomers.put(node, new Newcomer(new ArrayList<>(), new BitSet())));
    newcomers.values().forEach(newcomer -> newcomer.maps.add(map));
    last = Optional.of(map);
  }

  @Override
  public void delivered(Host host, Input<Envelope, Alarm> input, long nanos) {
    Newcomer newcomer = newcomers.isEmpty() ? null : newcomers.get(host.id());
    if (newcomer == null || host.node().maps().epoch() < newcomer.maps.getFirst().epoch()) {
      return;
    }
    Node node = host.node();
    int partitions = newcomer.maps.getFirst().partitions().count();
    IntStream.range(0, partitions)
        .filter(partition -> !newcomer.filled.get(partition))
        .filter(node.stabilizer()::isComplete)
        .forEach(newcomer.filled::set);
    if (node.isReady()) {
      newcomers.remove(node.id());
      if (newcomer.maps.stream().noneMatch(map -> covers(newcomer.filled, node.id(), map))) {
        world.violated(
            RULE, host + " is ready with " + newcomer.filled.cardinality() + " partitions");
      }
    }
  }

  private static boolean covers(BitSet filled, NodeId node, ClusterMap map) {
    List<List<NodeId>> targets = AtRest.targets(map);
    return !map.member(node).orElseThrow().status().isGone()
        && IntStream.range(0, targets.size())
            .allMatch(partition -> filled.get(partition) || !targets.get(partition).contains(node));
  }
}
