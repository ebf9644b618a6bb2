package io.trefoil.runtime.view;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.runtime.view.ClusterView.PartitionCounts;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Works out which keys wait, and what the council will do about it. It only informs: the council
/// decides by its own view.
final class OutageForecast {

  private static final String RISK =
      " Going on without them can lose their last writes, which the other replicas may lack.";

  private final ClusterMap map;
  private final MapPolicy policy;
  private final Observations seen;
  private final List<ReplicaSet> waiting;

  /// The members that are missing for a majority, in order of name.
  private final List<MapMember> missing;

  /// What the asked node knows of the others.
  ///
  /// @param deadFor how long a member has been away
  /// @param strangers the names of the live nodes that are not members
  /// @param isConfirmed whether the council has confirmed the asked node since its start
  record Observations(
      Predicate<NodeId> isAlive,
      Function<NodeId, Duration> deadFor,
      List<String> strangers,
      boolean isConfirmed) {}

  OutageForecast(ClusterMap map, MapPolicy policy, Observations seen) {
    this.map = map;
    this.policy = policy;
    this.seen = seen;
    waiting =
        map.replicaSets().stream()
            .filter(set -> lacksMajority(set.old()) || lacksMajority(set.target()))
            .toList();
    missing = missingOf(votersThatWait());
  }

  private Stream<List<NodeId>> votersThatWait() {
    return waiting.stream().flatMap(set -> Stream.of(set.old(), set.target()));
  }

  /// The names of the members that partitions without a majority wait for, in order.
  List<String> waitingFor() {
    return names(missing);
  }

  /// Empty if no key waits.
  Optional<Outage> outage() {
    if (isCouncilLost()) {
      return Optional.of(withoutCouncil());
    }
    return waiting.isEmpty() ? Optional.empty() : Optional.of(ofPartitions());
  }

  /// The waits that end by themselves. Without a majority of the council none does.
  Stream<Activity> waits(Predicate<NodeId> isDead) {
    if (isCouncilLost()) {
      return Stream.empty();
    }
    return Stream.concat(
        outage().flatMap(Outage::secondsLeft).map(this::recovery).stream(),
        map.members().stream()
            .filter(member -> member.status() == MemberStatus.ACTIVE && isDead.test(member.id()))
            .map(this::eviction));
  }

  private Activity recovery(long left) {
    long done =
        missing.stream().mapToLong(m -> seen.deadFor.apply(m.id()).toSeconds()).min().orElse(0);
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
    long done = Math.min(total, seen.deadFor.apply(member.id()).toSeconds());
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

  /// Whether no map can be decided. That is also so if the last member has been restarted: even as
  /// the whole council, it needs another member to confirm it.
  private boolean isCouncilLost() {
    return lacksMajority(map.council())
        || !seen.isConfirmed
            && !expected(missing).isEmpty()
            && map.members().stream().map(MapMember::id).filter(seen.isAlive).count() == 1;
  }

  private Outage withoutCouncil() {
    List<MapMember> lost = missingOf(Stream.concat(Stream.of(map.council()), votersThatWait()));
    String command = "trefoil council force --give-up " + String.join(",", names(lost));
    String end = ", because no majority of the council answers." + RISK + withoutReplica();
    return outage(1, lost, Optional.empty(), List.of(command), end);
  }

  private Outage ofPartitions() {
    double share = share(waiting.size());
    List<String> expected = names(expected(missing));
    List<String> giveUp =
        expected.isEmpty()
            ? List.of()
            : List.of("trefoil decommission " + String.join(" ", expected) + " --lost");
    if (waiting.stream().noneMatch(set -> lacksMajority(set.old()))) {
      return ending(
          policy.evictionDelay(), giveUp, "other nodes take their place, which loses no write.");
    }
    if (bare() == waiting.size()) {
      return outage(share, missing, Optional.empty(), List.of(), "." + withoutReplica());
    }
    if (expected.isEmpty()) {
      String message =
          "The old disks of %s are given up. The remaining replicas go on when the leases of those nodes have ended.%s"
              .formatted(String.join(" and ", names(missing)), withoutReplica());
      return new Outage(
          share, Optional.of(policy.lease().toSeconds()), List.of(), List.of(), message);
    }
    Optional<Duration> timer = policy.survivorTimer();
    if (timer.isEmpty()) {
      return outage(share, missing, Optional.empty(), giveUp, "." + RISK + withoutReplica());
    }
    return ending(
        Collections.max(List.of(timer.get(), policy.evictionDelay())),
        giveUp,
        "the remaining replicas go on alone." + RISK + withoutReplica());
  }

  /// @param delay how long the members must have been dead. Those that are given up are waited for
  ///   only until their leases have ended
  private Outage ending(Duration delay, List<String> commands, String then) {
    Duration left =
        expected(missing).stream()
            .map(m -> delay.minus(seen.deadFor.apply(m.id())))
            .max(Comparator.naturalOrder())
            .orElse(policy.lease());
    long seconds = Math.max(1, left.toSeconds());
    String time = seconds < 120 ? seconds + " s" : Math.round(seconds / 60.0) + " min";
    String end = ", or for about %s more, when %s".formatted(time, then);
    return outage(share(waiting.size()), missing, Optional.of(seconds), commands, end);
  }

  private Outage outage(
      double share,
      List<MapMember> away,
      Optional<Long> secondsLeft,
      List<String> commands,
      String end) {
    List<String> emptied = names(expected(away)).stream().filter(seen.strangers::contains).toList();
    String message =
        "%s of the keys wait for %s until enough of them return%s"
            .formatted(percent(share), String.join(" and ", names(away)), end);
    return new Outage(share, secondsLeft, emptied, commands, message);
  }

  private static List<MapMember> expected(List<MapMember> away) {
    return away.stream().filter(member -> !member.isLost()).toList();
  }

  /// The number of partitions of which no old voter is alive.
  private long bare() {
    return waiting.stream().filter(set -> set.old().stream().noneMatch(seen.isAlive)).count();
  }

  private String withoutReplica() {
    return bare() == 0
        ? ""
        : " %s of the keys have no other replica: only one of these disks or a backup brings them back."
            .formatted(percent(share(bare())));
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
        .filter(seen.isAlive.negate())
        .distinct()
        .flatMap(node -> map.member(node).stream())
        .sorted(Comparator.comparing(MapMember::name))
        .toList();
  }

  private boolean lacksMajority(List<NodeId> nodes) {
    return !PartitionCounts.hasQuorum(nodes, seen.isAlive);
  }

  private static List<String> names(List<MapMember> members) {
    return members.stream().map(MapMember::name).distinct().toList();
  }
}
