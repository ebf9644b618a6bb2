package io.trefoil.core.map.planner;

import io.trefoil.core.map.protocol.GenesisSettings;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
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
/// it. The same holds for a machine with several members.
final class CouncilPlanner {

  private static final int SAFE = 3;

  private static final Function<MapMember, String> ZONE = MapMember::zone;
  private static final Function<MapMember, String> MACHINE = m -> m.onRing().machineOrOwn();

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
      var next = others.stream().min(fewest(ZONE, seats, known)).orElseThrow();
      seats.add(next.id());
      others.remove(next);
    }
    if (seats.isEmpty()) {
      return council;
    }
    if (!spread(ZONE, seats, others, known)) {
      spread(MACHINE, seats, others, known);
    }
    council.stream()
        .filter(node -> !seats.contains(node) && mayReturn(known.get(node), snapshot))
        .limit(size - seats.size())
        .forEach(seats::add);
    return inOrder(council, seats.subList(0, GenesisSettings.odd(seats.size())));
  }

  /// Gives a candidate the last seat of a zone or machine that has a majority, if that is more
  /// even.
  ///
  /// @return whether it has done so
  private static boolean spread(
      Function<MapMember, String> domain,
      List<NodeId> seats,
      List<MapMember> candidates,
      TreeMap<NodeId, MapMember> known) {
    if (candidates.isEmpty()) {
      return false;
    }
    MapMember next = Collections.min(candidates, fewest(domain, seats, known));
    long allowed = Math.max(seats.size() / 2, seatsBeside(next, domain, seats, known) + 1);
    var crowded =
        seats.reversed().stream()
            .filter(seat -> seatsBeside(known.get(seat), domain, seats, known) > allowed)
            .findFirst();
    crowded.ifPresent(seat -> seats.set(seats.indexOf(seat), next.id()));
    return crowded.isPresent();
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

  /// Prefers the fewest seats in this domain, then in the zone, then on the machine.
  private static Comparator<MapMember> fewest(
      Function<MapMember, String> domain, List<NodeId> seats, TreeMap<NodeId, MapMember> known) {
    return Comparator.<MapMember>comparingLong(m -> seatsBeside(m, domain, seats, known))
        .thenComparingLong(m -> seatsBeside(m, ZONE, seats, known))
        .thenComparingLong(m -> seatsBeside(m, MACHINE, seats, known))
        .thenComparing(MapMember::id);
  }

  /// The number of seats in a member's zone, or on its machine.
  private static long seatsBeside(
      MapMember member,
      Function<MapMember, String> domain,
      List<NodeId> seats,
      TreeMap<NodeId, MapMember> known) {
    return seats.stream().map(known::get).map(domain).filter(domain.apply(member)::equals).count();
  }
}
