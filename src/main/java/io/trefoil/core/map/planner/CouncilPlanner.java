package io.trefoil.core.map.planner;

import io.trefoil.core.map.protocol.GenesisSettings;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The rules for the next council. Pure.
///
/// The size is odd: an even council needs one more vote and survives no more failures. It grows
/// with the active members: one for one or two members, three for three or four, then five.
///
/// If a council member is lost, another member replaces it. If there is no other member, a council
/// of five shrinks to three, so that it keeps a majority for as long as possible. Failures never
/// shrink it from three to one: then one more failure could stop all changes, while any two of
/// three are enough to go on. Only members that leave on purpose reduce it to one.
///
/// A council always has a member that can vote now. If the only ones leave, they stay in the
/// council until another member can take over.
///
/// A member that is alive stays, and the order never changes. If the council shrinks, those that
/// are away go first, even if they are away only for a short time. So the steward stays the same,
/// and no map is made only to reorder the council.
///
/// There is one exception. While a zone is away, its seats go to the other zones, and one of those
/// may get a majority. If that lasted, the loss of that zone would stop the whole cluster. So a
/// zone with a majority gives up its last seat as soon as a zone with at least two fewer can take
/// it.
final class CouncilPlanner {

  private static final int SAFE = 3;

  private final Duration seatDelay;

  CouncilPlanner(MapPolicy policy) {
    seatDelay = policy.seatDelay();
  }

  /// The council of the next map.
  ///
  /// @param members the members of the next map, before any is removed
  List<NodeId> fill(PlannerInput input, List<MapMember> members) {
    var council = input.map().council();
    var snapshot = input.snapshot();
    var known = new TreeMap<NodeId, MapMember>();
    members.forEach(member -> known.put(member.id(), member));
    Predicate<NodeId> fit =
        node ->
            known.get(node).status() == MemberStatus.ACTIVE
                && !snapshot.isAwayFor(node, seatDelay)
                && !input.outdated().test(node);
    int size = size(members, snapshot);
    var seats =
        new ArrayList<>(
            council.stream()
                .filter(fit)
                .sorted(Comparator.comparing(node -> !snapshot.isAlive(node)))
                .limit(size)
                .toList());
    var others = new ArrayList<>(members);
    others.removeIf(m -> council.contains(m.id()) || !fit.test(m.id()) || !canBegin(m.id(), input));
    while (seats.size() < size && !others.isEmpty()) {
      var next = others.stream().min(fewestOfZone(seats, known)).orElseThrow();
      seats.add(next.id());
      others.remove(next);
    }
    if (seats.isEmpty()) {
      return council;
    }
    others.stream().min(fewestOfZone(seats, known)).ifPresent(next -> spread(seats, next, known));
    council.stream()
        .filter(node -> !seats.contains(node) && mayReturn(known.get(node), snapshot))
        .limit(size - seats.size())
        .forEach(seats::add);
    return inOrder(council, seats.subList(0, GenesisSettings.odd(seats.size())));
  }

  /// Gives a candidate the last seat of a zone that has a majority, if that is more even.
  private static void spread(List<NodeId> seats, MapMember next, TreeMap<NodeId, MapMember> known) {
    long allowed = Math.max(seats.size() / 2, seatsInZoneOf(next, seats, known) + 1);
    seats.reversed().stream()
        .filter(seat -> seatsInZoneOf(known.get(seat), seats, known) > allowed)
        .findFirst()
        .ifPresent(seat -> seats.set(seats.indexOf(seat), next.id()));
  }

  /// Whether a member can join the council now: it is alive and has reported. Without a report its
  /// disk may be an earlier copy, and the only council member that could tell may be the one that
  /// is away.
  private static boolean canBegin(NodeId node, PlannerInput input) {
    return input.snapshot().isAlive(node) && input.reports().of(node).isPresent();
  }

  /// Members that stay keep their order. New ones follow.
  private static List<NodeId> inOrder(List<NodeId> council, List<NodeId> seats) {
    var sitting = council.stream().filter(seats::contains);
    return Stream.concat(sitting, seats.stream().filter(node -> !council.contains(node))).toList();
  }

  private static int size(List<MapMember> members, LivenessSnapshot snapshot) {
    long active = members.stream().filter(m -> m.status() == MemberStatus.ACTIVE).count();
    long mayReturn = members.stream().filter(m -> mayReturn(m, snapshot)).count();
    int wanted = GenesisSettings.odd(Math.clamp(active, 1, GenesisSettings.MAX_COUNCIL));
    return Math.max(wanted, GenesisSettings.odd(Math.clamp(mayReturn, 1, SAFE)));
  }

  private static boolean mayReturn(MapMember member, LivenessSnapshot snapshot) {
    return member.status() != MemberStatus.LEAVING && !snapshot.hasLeft(member.id());
  }

  private static Comparator<MapMember> fewestOfZone(
      List<NodeId> seats, TreeMap<NodeId, MapMember> known) {
    return Comparator.<MapMember>comparingLong(m -> seatsInZoneOf(m, seats, known))
        .thenComparing(MapMember::id);
  }

  private static long seatsInZoneOf(
      MapMember member, List<NodeId> seats, TreeMap<NodeId, MapMember> known) {
    return seats.stream().filter(seat -> known.get(seat).zone().equals(member.zone())).count();
  }
}
