package io.trefoil.runtime.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.ring.Partitions;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.runtime.view.PreviewView.Change;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PreviewViewTest {

  @Test
  void whatWouldBeRefusedIsNotPromised() {
    assertEquals(
        Optional.of("removing 'n3' would leave 2 members, but the replication factor is 3"),
        refusal(map(3)));
    assertEquals(Optional.empty(), refusal(map(4)));
  }

  @Test
  void nobodyJoinsUnderANameThatIsTaken() {
    assertTrue(PreviewView.of(map(3), new Change.Join("n4", "", 1), List.of()).isPresent());
    assertTrue(PreviewView.of(map(3), new Change.Join("n3", "", 1), List.of()).isEmpty());
  }

  private static Optional<String> refusal(ClusterMap map) {
    return PreviewView.of(map, new Change.Leave("n3"), List.of()).orElseThrow().refusal();
  }

  private static ClusterMap map(int size) {
    Address address = new Address("10.0.0.1", 7_400);
    List<MapMember> members =
        IntStream.rangeClosed(1, size)
            .mapToObj(n -> MapMember.active(new NodeId(n), "n" + n, "", 1, address))
            .toList();
    List<NodeId> voters = members.stream().map(MapMember::id).limit(3).toList();
    var set = ReplicaSet.of(1, voters);
    return new ClusterMap(1, 1, new Partitions(1), 3, 8, members, voters, List.of(set));
  }
}
