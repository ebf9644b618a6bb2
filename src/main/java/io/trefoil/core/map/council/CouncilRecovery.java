package io.trefoil.core.map.council;

import io.trefoil.core.machine.Command;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.Liveness;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/// Replaces a council that has lost its majority for good. This class checks whether an operator
/// may force a new council, and chooses its members. It is a pure function.
///
/// No quorum checks this change, so it is refused while a council may still have a majority: if
/// most members answer, or answered a moment ago. The operator must also name exactly the members
/// that are lost.
///
/// A member is lost if it is dead, or if it has not answered for [Command.ForceCouncil#SILENCE].
/// The second case is needed because a node that loses most of its peers at once holds itself
/// isolated and declares none of them dead. A node that has just started has not found the others
/// yet, so it must have run for as long.
public final class CouncilRecovery {

  private final ClusterMap map;
  private final NodeId self;
  private final Duration age;

  /// The lost members of the council, in the council's order.
  private final List<NodeId> lost = new ArrayList<>();

  /// @param map the map in force
  /// @param seen what this node knows of the other members
  /// @param self this node
  /// @param age how long it has run
  public CouncilRecovery(ClusterMap map, List<Liveness> seen, NodeId self, Duration age) {
    this.map = map;
    this.self = self;
    this.age = age;
    lost.addAll(map.council());
    lost.remove(self);
    seen.stream().filter(CouncilRecovery::mayAnswer).forEach(s -> lost.remove(s.member().id()));
  }

  private static boolean mayAnswer(Liveness seen) {
    return switch (seen.presence()) {
      case ALIVE -> true;
      case UNREACHABLE -> seen.forNanos() < Command.ForceCouncil.SILENCE.toNanos();
      case DEAD, LEFT -> false;
    };
  }

  /// A message that says why the council must not be forced; empty if it may be.
  ///
  /// @param givenUp the members that the operator declares lost
  public Optional<String> refusal(List<NodeId> givenUp) {
    if (!map.contains(self)) {
      return Optional.of("this node is not in the cluster map; send the command to another node");
    }
    if ((map.council().size() - lost.size()) * 2 > map.council().size()) {
      return Optional.of(
          "the council still has its majority; lost members: %d of %d"
              .formatted(lost.size(), map.council().size()));
    }
    if (!new TreeSet<>(givenUp).equals(new TreeSet<>(lost))) {
      return Optional.of("the lost members of the council are exactly these: " + names());
    }
    return age.compareTo(Command.ForceCouncil.SILENCE) < 0
        ? Optional.of("this node has just started, and may not have found the others yet")
        : Optional.empty();
  }

  /// The new council: the members that are left, or this node if there are none.
  public List<NodeId> survivors() {
    var left = map.council().stream().filter(node -> !lost.contains(node)).toList();
    return left.isEmpty() ? List.of(self) : left;
  }

  private String names() {
    return String.join(
        ", ", lost.stream().flatMap(n -> map.member(n).stream()).map(MapMember::name).toList());
  }
}
