package io.trefoil.core.map.council;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.Neighbourhood;
import io.trefoil.core.map.consensus.MapTurn;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.GenesisSettings;
import io.trefoil.core.map.protocol.Liveness.Presence;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.ring.Partitions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class MapPullerTest {

  private static final MapMember SELF = member(1);
  private static final MapMember OTHER = member(2);
  private static final MapMember JOINING = member(3);

  private final ClusterMap map =
      new GenesisSettings(2, new Partitions(4), 3, 8, ClusterVersion.OLDEST, false)
          .found(7, List.of(SELF, OTHER));
  private final ClusterMap next =
      map.next(List.of(SELF, OTHER, JOINING), map.council(), map.replicaSets());
  private final List<Peer> asked = new ArrayList<>();

  @Test
  void aMemberIsAskedInsteadOfAnUnknownSender() {
    assertEquals(List.of(peer(OTHER)), pull(Optional.empty()));
  }

  /// All nodes lost power when only the one that joined knew that the map was decided. Found by
  /// seed 99011690 of mayhem with 4 nodes, which stood still.
  @Test
  void aNodeThatJoinsWithTheAcceptedMapIsAsked() {
    assertEquals(List.of(peer(JOINING)), pull(Optional.of(next)));
  }

  private List<Peer> pull(Optional<ClusterMap> accepted) {
    var view = new Neighbourhood();
    List.of(SELF, OTHER, JOINING).forEach(each -> view.see(each, Presence.ALIVE, Duration.ZERO));
    var puller = new MapPuller(SELF.id(), view, Rule.ALL, new SplittableRandom(1));
    MapTurn turn =
        new MapTurn(
            new Now(0, 0),
            effect -> {
              if (effect instanceof Effect.Send<?, ?, ?> send) {
                asked.add(send.to());
              }
            });
    puller.heardOf(peer(JOINING), map, accepted, turn);
    return asked;
  }

  private static MapMember member(int node) {
    return MapMember.active(new NodeId(node), "n" + node, "", 1, new Address("10.0.0." + node, 1));
  }

  private static Peer peer(MapMember member) {
    return new Peer(member.id(), member.address());
  }
}
