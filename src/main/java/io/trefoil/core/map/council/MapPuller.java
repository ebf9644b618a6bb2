package io.trefoil.core.map.council;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.consensus.MapTurn;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.Liveness;
import io.trefoil.core.map.protocol.Liveness.Presence;
import io.trefoil.core.map.protocol.MapAlarm.PullDue;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapMessage.Pull;
import io.trefoil.core.map.protocol.NodeView;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Asks others for a newer map.
///
/// Anybody can send a packet with a high epoch or with a map. So a node takes no map that it has
/// not asked for, and it asks only the members of its present map and the seeds. Members use only
/// maps that the council has decided, and the operator has named the seeds. Members alone are not
/// enough: those that are left may have the same old map. A council member also asks the members of
/// the next map that it has accepted. One that joins may be the only node that knows that this map
/// was decided.
public final class MapPuller {

  /// Time between two pulls: enough for a large map to arrive.
  private static final Duration PERIOD = Duration.ofMillis(500);

  private final NodeId self;
  private final NodeView view;
  private final Set<Rule> rules;
  private final RandomGenerator random;

  /// A random number that goes into each request, and must come back in the answer. Only the nodes
  /// that were asked know it (`Rule.ASK_FOR_MAPS`).
  private final long number;

  private List<Address> seeds = List.of();
  private Optional<Peer> ahead = Optional.empty();
  private boolean pulling;

  /// A puller for one start of a node.
  ///
  /// @param self this node
  public MapPuller(NodeId self, NodeView view, Set<Rule> rules, RandomGenerator random) {
    this.self = self;
    this.view = view;
    this.rules = rules;
    this.random = random;
    this.number = random.nextLong(1, Long.MAX_VALUE);
  }

  /// The question for a map newer than an epoch.
  public Pull question(long epoch) {
    return new Pull(epoch, number);
  }

  /// Whether a map with this number is the answer to a question of this node.
  public boolean isAnswer(long answered) {
    return answered == number || !rules.contains(Rule.ASK_FOR_MAPS);
  }

  /// The seeds' names were resolved again.
  public void resolved(List<Address> addresses) {
    seeds = addresses;
  }

  /// A peer has a newer map than the one in force.
  ///
  /// @param accepted the next map, if this node is on the council and has accepted one
  public void heardOf(Peer peer, ClusterMap map, Optional<ClusterMap> accepted, MapTurn turn) {
    ahead = Optional.of(peer);
    if (!pulling) {
      pull(map, accepted, turn);
    }
  }

  /// The time between two pulls is over.
  ///
  /// @param accepted as in [#heardOf]
  public void due(ClusterMap map, Optional<ClusterMap> accepted, MapTurn turn) {
    pulling = false;
    if (ahead.isPresent()) {
      pull(map, accepted, turn);
    }
  }

  /// A newer map is in force.
  public void inForce() {
    ahead = Optional.empty();
  }

  private void pull(ClusterMap map, Optional<ClusterMap> accepted, MapTurn turn) {
    NodeId peer = ahead.orElseThrow().id();
    boolean isMember =
        map.contains(peer) || accepted.filter(next -> next.contains(peer)).isPresent();
    (isMember ? Optional.of(view.peer(peer)) : another(map, turn))
        .ifPresent(to -> turn.send(to, question(map.epoch())));
    turn.wake(new PullDue(), PERIOD);
    ahead = Optional.empty();
    pulling = true;
  }

  /// Any member that is alive, or a seed, in place of a peer that is no member. If no member is
  /// alive, all may have been replaced since, and any node that is alive is asked.
  private Optional<Peer> another(ClusterMap map, MapTurn turn) {
    List<MapMember> alive =
        view.liveness(turn.now()).stream()
            .filter(seen -> seen.presence() == Presence.ALIVE)
            .map(Liveness::member)
            .filter(node -> !node.id().equals(self))
            .toList();
    List<MapMember> members = alive.stream().filter(node -> map.contains(node.id())).toList();
    List<Peer> known = new ArrayList<>(seeds.stream().map(Peer::at).toList());
    (members.isEmpty() ? alive : members)
        .forEach(node -> known.add(new Peer(node.id(), node.address())));
    return known.isEmpty()
        ? Optional.empty()
        : Optional.of(known.get(random.nextInt(known.size())));
  }
}
