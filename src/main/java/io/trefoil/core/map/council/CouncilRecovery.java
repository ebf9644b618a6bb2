package io.trefoil.core.map.council;

import io.trefoil.core.machine.Command;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.Liveness;
import io.trefoil.core.map.protocol.Liveness.Presence;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.model.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Replaces a council that has lost its majority for good. This class checks whether an operator
/// may force a new council, and chooses its members. It is a pure function.
///
/// No quorum checks this change, so it is refused while most members of the council answer. The
/// operator must name all the others, and may name further members that do not answer. The change
/// then waits until they are dead, or have not answered for [Command.ForceCouncil#SILENCE]. The
/// second case is needed because a node that loses most of its peers at once holds itself isolated
/// and declares none of them dead.
public final class CouncilRecovery {

  private final ClusterMap map;
  private final List<Liveness> seen;
  private final NodeId self;
  private final List<NodeId> givenUp;

  /// The members of the council that do not answer, in the council's order.
  private final List<NodeId> lost;

  /// @param map the map in force
  /// @param seen what this node knows of the other members
  /// @param self this node
  /// @param givenUp the members that the operator declares lost
  public CouncilRecovery(ClusterMap map, List<Liveness> seen, NodeId self, List<NodeId> givenUp) {
    this.map = map;
    this.seen = seen;
    this.self = self;
    this.givenUp = givenUp;
    lost = map.council().stream().filter(node -> !answers(node)).toList();
  }

  private boolean answers(NodeId node) {
    return node.equals(self)
        || seen.stream()
            .anyMatch(s -> s.member().id().equals(node) && s.presence() == Presence.ALIVE);
  }

  /// Whether a forced map has given these members up already.
  public boolean isDone() {
    return map.forced() > 0 && map.hasGivenUp(givenUp);
  }

  /// A message that says why the council must not be forced; empty if it may be.
  public Optional<String> refusal() {
    if ((map.council().size() - lost.size()) * 2 > map.council().size() && !leavesOnlyThisNode()) {
      return Optional.of(
          "the council still has its majority; lost members: %d of %d"
              .formatted(lost.size(), map.council().size()));
    }
    if (!givenUp.containsAll(lost) || givenUp.stream().anyMatch(this::answers)) {
      return Optional.of("the lost members of the council are exactly these: " + names());
    }
    return Optional.empty();
  }

  /// A node that is the whole council still needs another member to confirm it after a start. If
  /// all others are lost, only a forced map ends that wait.
  private boolean leavesOnlyThisNode() {
    return lost.isEmpty()
        && !givenUp.isEmpty()
        && map.members().stream()
            .filter(member -> !member.id().equals(self) && !member.isLost())
            .allMatch(member -> givenUp.contains(member.id()) && !answers(member.id()));
  }

  /// Whether the members that are given up have been silent for long enough.
  ///
  /// @param age how long this node has run. If it has just started, it has not found the others yet
  public boolean isDue(Duration age) {
    return age.compareTo(Command.ForceCouncil.SILENCE) >= 0
        && seen.stream()
            .filter(s -> givenUp.contains(s.member().id()) && s.presence() == Presence.UNREACHABLE)
            .allMatch(s -> s.forNanos() >= Command.ForceCouncil.SILENCE.toNanos());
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
