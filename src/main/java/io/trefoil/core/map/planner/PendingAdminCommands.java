package io.trefoil.core.map.planner;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapMessage.Answered;
import io.trefoil.core.map.protocol.MapMessage.ChangeStatus;
import io.trefoil.core.map.protocol.MapMessage.Open;
import io.trefoil.core.map.protocol.MapMessage.Replicate;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.ring.ReplicaSet;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The admin commands, kept by the steward until a map fulfils them. The node that the operator
/// asked repeats a command until then, also to another steward. When it gives up, the operator is
/// told so, and the steward forgets the command.
///
/// Of different commands about a member, the number of replicas or the opening, the last one
/// counts. The others are refused when they are repeated: an operator who takes a command back must
/// not see it carried out later.
public final class PendingAdminCommands {

  /// A command that was not repeated for this long is forgotten: ten repetitions were due.
  static final Duration MEMORY = Duration.ofSeconds(5);

  /// More are not kept. A further one is not heard until another is forgotten. Its node repeats it.
  static final int MAX_PENDING = 1_000;

  private static final String REPLICAS = "the number of replicas";
  private static final String OPENING = "the opening of the cluster";

  private final TreeMap<String, MemberStatus> byName = new TreeMap<>();
  private final Map<Given, Heard> heard = new LinkedHashMap<>();
  private OptionalInt replicas = OptionalInt.empty();
  private Optional<Open> opening = Optional.empty();

  /// @param by the node that repeats the command
  private record Given(NodeId by, long number) {}

  /// @param subject what the command is about, as a refusal names it
  /// @param wanted what shall become of that
  /// @param members as from [#meant]
  /// @param isReplaced whether another command about the subject has come since
  private record Heard(
      String subject, String wanted, List<NodeId> members, long nanos, boolean isReplaced) {

    Heard before(Heard later) {
      boolean differs = subject.equals(later.subject) && !wanted.equals(later.wanted);
      return new Heard(subject, wanted, members, nanos, isReplaced || differs);
    }
  }

  /// The number of replicas that the map after this one should have.
  public int replication(ClusterMap map) {
    return replicas.orElse(map.replication());
  }

  /// The next map, which has another restore state; empty if no command asks for one.
  public Optional<ClusterMap> opened(ClusterMap map) {
    return opening
        .map(command -> map.restoreState().opened(command.replaces(), command.descent()))
        .filter(state -> !state.equals(map.restoreState()))
        .map(state -> map.next(map.members(), map.council(), fenced(map)).withRestoreState(state));
  }

  /// The opening gives every partition a new epoch. So a voter that knows of it refuses a proposer
  /// that does not, and that would go on with the writes of the restore.
  private static List<ReplicaSet> fenced(ClusterMap map) {
    return map.restoreState().isClosed()
        ? map.replicaSets().stream()
            .map(set -> set.awaiting(map.epoch() + 1, set.absent()))
            .toList()
        : map.replicaSets();
  }

  /// The status that each member should get, by member name.
  public Map<String, MemberStatus> byName() {
    return byName;
  }

  /// Forgets the commands that are not repeated any more.
  public void forgetOld(long nanos) {
    heard.values().removeIf(known -> nanos - known.nanos > MEMORY.toNanos());
    var subjects = heard.values().stream().map(Heard::subject).toList();
    byName.keySet().removeIf(name -> !subjects.contains(quoted(name)));
    if (!subjects.contains(REPLICAS)) {
      replicas = OptionalInt.empty();
    }
    opening = opening.filter(_ -> subjects.contains(OPENING));
  }

  /// Takes a command, for the first time or again.
  ///
  /// @param by the node that the operator asked
  /// @return the answer, if there is one already: the command is fulfilled, or refused
  public Optional<Answered> heard(
      NodeId by, ChangeStatus command, ClusterMap map, LivenessSnapshot snapshot, long nanos) {
    var given = new Given(by, command.number());
    if (!heard.containsKey(given) && heard.size() >= MAX_PENDING) {
      return Optional.empty();
    }
    List<NodeId> members = meant(given, command, map, snapshot);
    boolean isFulfilled = isFulfilled(command, members, map);
    var refusal =
        replacement(given)
            .or(() -> isFulfilled ? Optional.empty() : refusal(command, map, snapshot));
    if (refusal.isPresent()) {
      return Optional.of(new Answered(command.number(), refusal));
    }
    remember(
        given, new Heard(quoted(command.name()), command.status().name(), members, nanos, false));
    if (isFulfilled) {
      byName.remove(command.name());
      return Optional.of(new Answered(command.number(), Optional.empty()));
    }
    byName.put(command.name(), command.status());
    return Optional.empty();
  }

  /// The same for a command about the number of replicas.
  public Optional<Answered> heard(
      NodeId by, Replicate command, ClusterMap map, LivenessSnapshot snapshot, long nanos) {
    var given = new Given(by, command.number());
    boolean isNew = !heard.containsKey(given);
    if (isNew && heard.size() >= MAX_PENDING) {
      return Optional.empty();
    }
    boolean isFulfilled = command.replicas() == map.replication();
    var refusal =
        replacement(given)
            .or(() -> refusal(command.replicas(), map))
            .or(() -> isNew && !isFulfilled ? tooManyAway(map, snapshot) : Optional.empty());
    if (refusal.isPresent()) {
      return Optional.of(new Answered(command.number(), refusal));
    }
    remember(
        given, new Heard(REPLICAS, Integer.toString(command.replicas()), List.of(), nanos, false));
    replicas = isFulfilled ? OptionalInt.empty() : OptionalInt.of(command.replicas());
    return Optional.of(new Answered(command.number(), Optional.empty())).filter(_ -> isFulfilled);
  }

  /// The same for a command that opens the cluster.
  public Optional<Answered> heard(NodeId by, Open command, ClusterMap map, long nanos) {
    var given = new Given(by, command.number());
    if (!heard.containsKey(given) && heard.size() >= MAX_PENDING) {
      return Optional.empty();
    }
    var refusal = replacement(given).or(() -> refusal(command, map));
    if (refusal.isPresent()) {
      return Optional.of(new Answered(command.number(), refusal));
    }
    remember(given, new Heard(OPENING, Long.toString(command.replaces()), List.of(), nanos, false));
    boolean isFulfilled =
        map.restoreState().opened(command.replaces(), command.descent()).equals(map.restoreState());
    opening = Optional.of(command).filter(_ -> !isFulfilled);
    return Optional.of(new Answered(command.number(), Optional.empty())).filter(_ -> isFulfilled);
  }

  private static Optional<String> refusal(Open command, ClusterMap map) {
    return Optional.of("a cluster cannot replace itself")
        .filter(_ -> command.replaces() == map.clusterId());
  }

  private Optional<String> replacement(Given given) {
    return Optional.ofNullable(heard.get(given))
        .filter(Heard::isReplaced)
        .map(known -> "another command about " + known.subject + " came later");
  }

  private void remember(Given given, Heard command) {
    if (heard.put(given, command) == null) {
      heard.replaceAll((_, known) -> known.before(command));
    }
  }

  private static String quoted(String name) {
    return "'" + name + "'";
  }

  /// Refuses to change the replication factor while two or more members are away. They are still on
  /// the ring, so they could form the majority of a partition's new voters, which would make that
  /// partition unavailable.
  private static Optional<String> tooManyAway(ClusterMap map, LivenessSnapshot snapshot) {
    var away =
        map.members().stream()
            .filter(m -> m.status() == MemberStatus.ACTIVE && !snapshot.isAlive(m.id()))
            .count();
    return away <= 1
        ? Optional.empty()
        : Optional.of(away + " members are away; start them, or wait until they are evicted");
  }

  /// The nodes with a command's name that it is about, when it first came. It gives up those that
  /// were away: a running node with the name has replaced such a member, or the other way round.
  private List<NodeId> meant(
      Given given, ChangeStatus command, ClusterMap map, LivenessSnapshot snapshot) {
    if (heard.containsKey(given)) {
      return heard.get(given).members;
    }
    return command.status() == MemberStatus.LOST
        ? named(command.name(), map).stream()
            .map(MapMember::id)
            .filter(id -> !snapshot.isAlive(id))
            .toList()
        : leavingOrOut(command.name(), map);
  }

  /// A member that was given up may have left the map at once, because it held nothing. A node that
  /// is recommissioned after it has left becomes a member only when it runs.
  private static boolean isFulfilled(ChangeStatus command, List<NodeId> meant, ClusterMap map) {
    if (command.status() == MemberStatus.LOST) {
      return map.hasGivenUp(meant);
    }
    return named(command.name(), map).stream().anyMatch(m -> m.status() == command.status())
        || command.status() == MemberStatus.ACTIVE
            && !meant.isEmpty()
            && leavingOrOut(command.name(), map).isEmpty();
  }

  private static List<MapMember> named(String name, ClusterMap map) {
    return map.members().stream().filter(member -> member.name().equals(name)).toList();
  }

  private static List<NodeId> leavingOrOut(String name, ClusterMap map) {
    return Stream.concat(map.members().stream(), map.decommissioned().stream())
        .filter(node -> node.name().equals(name) && node.status() == MemberStatus.LEAVING)
        .map(MapMember::id)
        .toList();
  }

  /// A map came into force. Commands that it fulfils are removed. So are commands that it no longer
  /// allows, because another steward's commands may have been carried out.
  public void inForce(ClusterMap map) {
    if (replication(map) == map.replication() || refusal(replication(map), map).isPresent()) {
      replicas = OptionalInt.empty();
    }
    map.members().forEach(member -> byName.remove(member.name(), member.status()));
    byName.keySet().removeIf(name -> map.members().stream().noneMatch(m -> m.name().equals(name)));
    for (var name : List.copyOf(byName.keySet())) {
      if (refusal(name, byName.get(name), map).isPresent()) {
        byName.remove(name);
      }
    }
  }

  private Optional<String> refusal(
      ChangeStatus command, ClusterMap map, LivenessSnapshot snapshot) {
    var members = named(command.name(), map);
    if (command.status() == MemberStatus.LOST) {
      return refusalToGiveUp(command.name(), members, snapshot);
    }
    if (command.status() == MemberStatus.ACTIVE && !leavingOrOut(command.name(), map).isEmpty()) {
      return Optional.empty();
    }
    return members.stream().allMatch(m -> m.status().isGone())
        ? unknown(command.name())
        : refusal(command.name(), command.status(), map);
  }

  private static Optional<String> refusalToGiveUp(
      String name, List<MapMember> members, LivenessSnapshot snapshot) {
    if (members.isEmpty()) {
      return unknown(name);
    }
    return members.stream().anyMatch(m -> !snapshot.isAlive(m.id()))
        ? Optional.empty()
        : Optional.of("'" + name + "' is not dead");
  }

  private static Optional<String> unknown(String name) {
    return Optional.of("no member is called '" + name + "'");
  }

  private Optional<String> refusal(String name, MemberStatus wanted, ClusterMap map) {
    long staying = staying(map).filter(m -> !m.name().equals(name)).count();
    int needed = Math.max(map.replication(), replication(map));
    return wanted != MemberStatus.LEAVING || staying >= needed
        ? Optional.empty()
        : Optional.of(
            "removing '%s' would leave %d members, but the replication factor is %d"
                .formatted(name, staying, needed));
  }

  private Optional<String> refusal(int wanted, ClusterMap map) {
    long staying = staying(map).count();
    return ClusterMap.refusalOf(wanted)
        .or(
            () ->
                wanted <= Math.max(staying, map.replication())
                    ? Optional.empty()
                    : Optional.of(
                        "%d replicas need %d active members, but the cluster has %d"
                            .formatted(wanted, wanted, staying)));
  }

  private Stream<MapMember> staying(ClusterMap map) {
    return map.members().stream()
        .filter(
            m -> m.status() == MemberStatus.ACTIVE && byName.get(m.name()) != MemberStatus.LEAVING);
  }
}
