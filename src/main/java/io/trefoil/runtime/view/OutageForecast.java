package io.trefoil.runtime.view;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.map.protocol.MapPolicy.MajorityLoss;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.runtime.view.ClusterView.PartitionCounts;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Works out which keys wait, and what the council will do about it. It only informs: the council
/// decides by its own view.
final class OutageForecast {

  private final ClusterMap map;
  private final MapPolicy policy;
  private final Predicate<NodeId> isAlive;
  private final Function<NodeId, Duration> deadFor;
  private final List<ReplicaSet> waiting;

  /// Whether all leases end, because no majority of the council renews them.
  private final boolean doLeasesEnd;

  /// The members that are missing for a majority, in order of name.
  private final List<MapMember> missing;

  OutageForecast(
      ClusterMap map,
      MapPolicy policy,
      Predicate<NodeId> isAlive,
      Function<NodeId, Duration> deadFor) {
    this.map = map;
    this.policy = policy;
    this.isAlive = isAlive;
    this.deadFor = deadFor;
    waiting =
        map.replicaSets().stream()
            .filter(set -> lacksMajority(set.old()) || lacksMajority(set.target()))
            .toList();
    doLeasesEnd = policy.onMajorityLoss() == MajorityLoss.SURVIVOR && lacksMajority(map.council());
    missing = missingOf(waiting.stream().flatMap(set -> Stream.of(set.old(), set.target())));
  }

  /// The names of the members that partitions without a majority wait for, in order.
  List<String> waitingFor() {
    return names(missing);
  }

  /// Empty if no key waits.
  Optional<Outage> outage() {
    if (doLeasesEnd) {
      return Optional.of(withoutCouncil());
    }
    return waiting.isEmpty() ? Optional.empty() : Optional.of(ofPartitions());
  }

  /// The waits that end by themselves. Without a majority of the council none does.
  Stream<Activity> waits(Predicate<NodeId> isDead) {
    if (lacksMajority(map.council())) {
      return Stream.empty();
    }
    return Stream.concat(
        outage().flatMap(Outage::secondsLeft).map(this::recovery).stream(),
        map.members().stream()
            .filter(member -> member.status() == MemberStatus.ACTIVE && isDead.test(member.id()))
            .map(this::eviction));
  }

  private Activity recovery(long left) {
    long done = missing.stream().mapToLong(m -> deadFor.apply(m.id()).toSeconds()).min().orElse(0);
    String message =
        "Keys wait for " + String.join(" and ", waitingFor()) + ", and then go on without them.";
    return new Activity(
        "recovery",
        message,
        Optional.empty(),
        done,
        done + left,
        "seconds",
        Optional.of(left),
        Optional.empty());
  }

  private Activity eviction(MapMember member) {
    long total = policy.evictionDelay().toSeconds();
    long done = Math.min(total, deadFor.apply(member.id()).toSeconds());
    String message = "The cluster waits for " + member.name() + ", and then goes on without it.";
    return new Activity(
        "eviction",
        message,
        Optional.of(member.name()),
        done,
        total,
        "seconds",
        Optional.of(total - done),
        Optional.empty());
  }

  private Outage withoutCouncil() {
    List<MapMember> lost = missingOf(Stream.of(map.council()));
    String command = "trefoil council force --give-up " + String.join(",", names(lost));
    String end =
        ", because the council has no majority; '"
            + command
            + "' goes on without them, at the risk of losing writes that only they have, and"
            + " of two clusters if they still run.";
    return new Outage(1, Optional.empty(), List.of(command), beginning(1, lost) + end);
  }

  private Outage ofPartitions() {
    if (waiting.stream().noneMatch(set -> lacksMajority(set.old()))
        && !lacksMajority(map.council())) {
      return ending(policy.evictionDelay(), "other nodes take their place", "which loses no write");
    }
    if (policy.onMajorityLoss() == MajorityLoss.WAIT) {
      return endless("trefoil.recovery.on-majority-loss is 'wait'");
    }
    long bare = waiting.stream().filter(set -> set.old().stream().noneMatch(isAlive)).count();
    if (bare == waiting.size()) {
      return endless("they have all replicas");
    }
    String but =
        bare == 0 ? "" : " (" + percent(share(bare)) + " of the keys have none, and wait on)";
    boolean isEvictedFirst = policy.evictionDelay().compareTo(policy.survivorAfter()) < 0;
    return ending(
        isEvictedFirst ? policy.survivorAfter() : policy.evictionDelay(),
        "the remaining replicas go on alone" + but,
        "but writes that only they have are then lost for good");
  }

  private Outage endless(String reason) {
    double share = share(waiting.size());
    String end = "; no command ends the wait, because " + reason + ".";
    return new Outage(share, Optional.empty(), List.of(), beginning(share, missing) + end);
  }

  /// @param delay how long the members must have been dead. Those that are given up are waited for
  ///   only until their leases have ended
  private Outage ending(Duration delay, String then, String risk) {
    List<MapMember> expected =
        missing.stream().filter(m -> m.status() != MemberStatus.LOST).toList();
    Duration left =
        expected.stream()
            .map(m -> delay.minus(deadFor.apply(m.id())))
            .max(Comparator.naturalOrder())
            .orElse(policy.lease());
    long seconds = Math.max(1, left.toSeconds());
    List<String> commands =
        expected.stream().map(m -> "trefoil decommission " + m.name() + " --lost").toList();
    String time = seconds < 120 ? seconds + " s" : Math.round(seconds / 60.0) + " min";
    String choice =
        commands.isEmpty()
            ? ""
            : "; '%s' ends the wait now, %s".formatted(String.join(" && ", commands), risk);
    double share = share(waiting.size());
    String message =
        "%s, or for about %s more, when %s%s."
            .formatted(beginning(share, missing), time, then, choice);
    return new Outage(share, Optional.of(seconds), commands, message);
  }

  private static String beginning(double share, List<MapMember> members) {
    return "%s of the keys wait for %s until enough of them return"
        .formatted(percent(share), String.join(" and ", names(members)));
  }

  private static String percent(double share) {
    return share < 0.01 ? "Less than 1 %" : Math.round(100 * share) + " %";
  }

  private double share(long partitions) {
    return (double) partitions / map.replicaSets().size();
  }

  private List<MapMember> missingOf(Stream<List<NodeId>> groups) {
    return groups
        .filter(this::lacksMajority)
        .flatMap(List::stream)
        .filter(isAlive.negate())
        .distinct()
        .flatMap(node -> map.member(node).stream())
        .sorted(Comparator.comparing(MapMember::name))
        .toList();
  }

  private boolean lacksMajority(List<NodeId> nodes) {
    return !PartitionCounts.hasQuorum(nodes, isAlive);
  }

  private static List<String> names(List<MapMember> members) {
    return members.stream().map(MapMember::name).toList();
  }
}
