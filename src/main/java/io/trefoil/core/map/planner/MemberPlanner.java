package io.trefoil.core.map.planner;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapMessage.Report;
import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.ring.ReplicaSet;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The rules for the members of the next map, and for their status. Pure.
final class MemberPlanner {

  private final Duration evictionDelay;
  private final Set<Rule> rules;

  MemberPlanner(MapPolicy policy, Set<Rule> rules) {
    evictionDelay = policy.evictionDelay();
    this.rules = rules;
  }

  /// The members of the next map, in order of node id.
  List<MapMember> members(PlannerInput input) {
    var snapshot = input.snapshot();
    var members = new Members();
    input.map().members().forEach(members::put);
    for (MapMember alive : snapshot.alive()) {
      if (mayJoin(alive, input)
          && !mayBeClone(alive, input)
          && !input.map().isDecommissioned(alive.id())) {
        admit(alive, members, input);
      }
    }
    members.byId.replaceAll(
        (_, member) -> member.with(status(member, members, input)).on(machine(member, input)));
    return List.copyOf(members.byId.values());
  }

  /// Whether a node may be a member. A new or returning node must have reported first. That shows
  /// that it has this cluster's map, and that no council member knows its disk to be an earlier
  /// copy.
  private boolean mayJoin(MapMember node, PlannerInput input) {
    return input.map().member(node.id()).filter(m -> !m.status().isGone()).isPresent()
        || input.reports().of(node.id()).isPresent()
        || !rules.contains(Rule.ADMIT_AFTER_REPORT);
  }

  /// Whether a process claims to be a member at a new address, and the council has not accepted it
  /// yet. The map keeps the old address meanwhile, so that the original can still return.
  private static boolean mayBeClone(MapMember seen, PlannerInput input) {
    return input
        .map()
        .member(seen.id())
        .filter(listed -> !listed.address().equals(seen.address()))
        .filter(input.stayed())
        .isPresent();
  }

  /// The members that the next map must list. Left out are members that have left, and evicted ones
  /// that hold nothing.
  List<MapMember> needed(
      List<MapMember> members,
      List<NodeId> council,
      List<ReplicaSet> sets,
      LivenessSnapshot snapshot) {
    Set<NodeId> used = new LinkedHashSet<>(council);
    for (var set : sets) {
      used.addAll(set.all());
      set.absent().forEach(each -> used.add(each.node()));
    }
    return members.stream().filter(m -> used.contains(m.id()) || !isDone(m, snapshot)).toList();
  }

  /// The nodes that the next map keeps out. One is forgotten when it is recommissioned, or when a
  /// new node has its name.
  ///
  /// @param all as from [#members]
  /// @param needed as from [#needed]
  List<MapMember> decommissioned(PlannerInput input, List<MapMember> all, List<MapMember> needed) {
    Stream<MapMember> leaving = all.stream().filter(m -> m.status() == MemberStatus.LEAVING);
    List<MapMember> out =
        Stream.concat(input.map().decommissioned().stream(), leaving)
            .filter(node -> input.commands().get(node.name()) != MemberStatus.ACTIVE)
            .filter(
                node ->
                    needed.stream()
                        .noneMatch(m -> m.name().equals(node.name()) && !m.status().isGone()))
            .toList();
    return out.subList(Math.max(0, out.size() - ClusterMap.MAX_DECOMMISSIONED), out.size());
  }

  /// A leaving member that still runs stays listed.
  private boolean isDone(MapMember member, LivenessSnapshot snapshot) {
    return switch (member.status()) {
      case ACTIVE -> false;
      case LEAVING -> snapshot.isAwayFor(member.id(), Duration.ZERO);
      case EVICTED, LOST -> !snapshot.isAlive(member.id());
    };
  }

  /// Adds a node that is alive, or updates what it says about itself. A new node replaces a member
  /// of the same name at once, unless that member is alive or [#isIndispensable].
  ///
  /// The replaced member is only evicted. Its machine may have started without its volume, so its
  /// disk can still return with writes that no other node has.
  private static void admit(MapMember seen, Members members, PlannerInput input) {
    var known = members.byId.get(seen.id());
    var namesakes =
        members.named(seen.name()).stream().filter(m -> !m.id().equals(seen.id())).toList();
    if (known != null) {
      var name = namesakes.isEmpty() ? seen.name() : known.name();
      members.put(updated(known, seen, name));
    } else if (namesakes.stream()
        .noneMatch(m -> input.snapshot().isAlive(m.id()) || isIndispensable(m, input))) {
      namesakes.stream()
          .filter(m -> !m.status().isGone())
          .forEach(m -> members.put(m.with(MemberStatus.EVICTED)));
      members.put(seen.with(MemberStatus.ACTIVE).joining(true));
    }
  }

  /// Whether a partition without a majority waits for a member. Then several members are away, and
  /// their machines may all run without their volumes. If the empty nodes there became members,
  /// some partitions would move to two of them, and lose their majority when the volumes are
  /// mounted.
  private static boolean isIndispensable(MapMember member, PlannerInput input) {
    return member.status() != MemberStatus.LOST
        && input.map().replicaSets().stream()
            .map(ReplicaSet::old)
            .filter(voters -> voters.contains(member.id()))
            .anyMatch(
                voters ->
                    voters.stream().filter(input.snapshot()::isAlive).count() * 2 <= voters.size());
  }

  private static MapMember updated(MapMember known, MapMember seen, String name) {
    return new MapMember(
        seen.id(),
        name,
        seen.zone(),
        known.machine(),
        seen.weight(),
        seen.address(),
        known.status(),
        known.isJoining());
  }

  private static String machine(MapMember member, PlannerInput input) {
    return input.reports().lastOf(member.id()).map(Report::machine).orElse(member.machine());
  }

  private MemberStatus status(MapMember member, Members members, PlannerInput input) {
    var snapshot = input.snapshot();
    var wanted = input.commands().getOrDefault(member.name(), member.status());
    if (wanted == MemberStatus.LOST && !snapshot.isAlive(member.id())) {
      return MemberStatus.LOST;
    }
    return switch (member.status()) {
      case ACTIVE ->
          snapshot.isAwayFor(member.id(), evictionDelay)
              ? MemberStatus.EVICTED
              : wanted == MemberStatus.LOST ? member.status() : wanted;
      case LEAVING -> wanted == MemberStatus.LOST ? member.status() : wanted;
      case EVICTED, LOST ->
          snapshot.isAlive(member.id()) && !isReplaced(member, members) && mayJoin(member, input)
              ? MemberStatus.ACTIVE
              : member.status();
    };
  }

  private static boolean isReplaced(MapMember member, Members members) {
    return members.named(member.name()).stream().anyMatch(m -> !m.status().isGone());
  }

  /// The members of the next map while it is planned, by id and by name. Without the second index,
  /// planning takes seconds with thousands of members.
  private static final class Members {

    private final TreeMap<NodeId, MapMember> byId = new TreeMap<>();
    private final Map<String, Set<NodeId>> idsByName = new LinkedHashMap<>();

    void put(MapMember member) {
      var before = byId.put(member.id(), member);
      if (before == null || !before.name().equals(member.name())) {
        if (before != null) {
          idsByName.get(before.name()).remove(member.id());
        }
        idsByName.computeIfAbsent(member.name(), _ -> new TreeSet<>()).add(member.id());
      }
    }

    /// All with this name, in order of node id.
    List<MapMember> named(String name) {
      return idsByName.getOrDefault(name, Collections.emptySet()).stream().map(byId::get).toList();
    }
  }
}
