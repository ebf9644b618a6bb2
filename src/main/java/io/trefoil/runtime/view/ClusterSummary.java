package io.trefoil.runtime.view;

import static io.trefoil.runtime.view.MemberNames.are;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.runtime.settings.ProgramName;
import io.trefoil.runtime.view.ClusterView.Member;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The state of the cluster in words: the worst thing that the answering node knows.
///
/// @param level `critical` if keys are unavailable, a disk is full, or half of the requests are not
///   served; `warning` if anything else is amiss; else `ok`, also while a member joins
/// @param message the state, and what it means for the keys
/// @param reason why it is so; null if the cluster is stable and all is well
/// @param advice what to do; null if `reason` is null
@RegisterForReflection
public record ClusterSummary(String level, String message, String reason, String advice) {

  private static final int FULL_PERCENT = 100;
  private static final String WAIT =
      "No action is needed. To wait until the cluster is stable, run 'trefoil await-stable'.";

  /// Writes the suggested commands as the user must type them.
  public ClusterSummary {
    reason = reason == null ? null : ProgramName.in(reason);
    advice = advice == null ? null : ProgramName.in(advice);
  }

  /// Sums up a view.
  static ClusterSummary of(ClusterView view) {
    List<Member> members =
        view.members().stream()
            .filter(
                member ->
                    member
                        .status()
                        .filter(Set.of(MemberStatus.ACTIVE, MemberStatus.LEAVING)::contains)
                        .isPresent())
            .toList();
    Optional<UnservedRequests> unserved = UnservedRequests.ifMany(view.members());
    Optional<ClusterSummary> blocked = BlockedPathText.of(view.blocked());
    return cloned(view)
        .or(() -> unavailable(view))
        .or(
            () ->
                full(members)
                    .map(full -> joining(view).map(full::and).orElse(full))
                    .map(full -> away(members).map(full::and).orElse(full)))
        .map(worse -> blocked.map(worse::and).orElse(worse))
        .or(() -> blocked.map(paths -> away(members).map(paths::and).orElse(paths)))
        .map(cause -> unserved.map(cause::withNumbers).orElse(cause))
        .or(() -> unserved.map(requests -> unserved(requests, members)))
        .or(() -> away(members))
        .or(() -> badDisks(view))
        .or(() -> silent(view))
        .or(() -> tooFew(view, members))
        .or(() -> joining(view))
        .or(() -> starting(view))
        .or(() -> unstable(view))
        .or(() -> twoZones(view, members))
        .orElseGet(
            () ->
                new ClusterSummary(
                    "ok",
                    "All %d members are alive; all keys are available, with %d replicas each."
                        .formatted(members.size(), view.replication()),
                    null,
                    null));
  }

  /// A clone hears no other node. Advice about an outage would be wrong, and dangerous.
  private static Optional<ClusterSummary> cloned(ClusterView view) {
    return view.cloned()
        ? critical(
            "This node is a refused clone; it serves no keys, and does not know the state of the cluster.",
            "A living member has its name and identity.",
            "Stop this process, and ask another node.")
        : Optional.empty();
  }

  private static Optional<ClusterSummary> unavailable(ClusterView view) {
    if (view.id().isEmpty()) {
      return critical(
          "This node has not joined a cluster yet; it serves no keys.",
          "It has no cluster map.",
          "Start all seeds, and check that they can reach each other. The node's log says what it is waiting for.");
    }
    double share =
        view.outage()
            .map(Outage::share)
            .orElse(
                (double) view.partitions().unavailable() / Math.max(1, view.partitions().total()));
    if (share == 0) {
      return Optional.empty();
    }
    String keys =
        share == 1
            ? "All"
            : share < 0.01 ? "Less than 1 % of the" : Math.round(100 * share) + " % of the";
    return critical(
        keys
            + " keys are unavailable"
            + (view.waitingFor().isEmpty() ? "." : "; " + are(view.waitingFor()) + " away."),
        view.outage()
            .map(Outage::message)
            .orElse(
                "According to the council's last report, most replicas of these keys do not answer."),
        "Start the members that are away, or fix the network between the members.");
  }

  private static Optional<ClusterSummary> full(List<Member> members) {
    List<String> names =
        members.stream()
            .filter(member -> member.diskUsePercent().orElse(0) >= FULL_PERCENT)
            .map(Member::name)
            .toList();
    return names.isEmpty()
        ? Optional.empty()
        : critical(
            are(names) + " out of disk space; writes may be refused.",
            "A member with a full disk cannot store new values.",
            "Delete keys, enlarge the disks, or add nodes.");
  }

  /// Adds a second problem, which would otherwise be hidden. This one stays the headline.
  private ClusterSummary and(ClusterSummary other) {
    String state = other.message.substring(0, other.message.indexOf(';'));
    String more = other.advice.equals(WAIT) ? "" : " " + other.advice;
    return new ClusterSummary(level, message, reason + " Also, " + state + ".", advice + more);
  }

  /// An outage, a full disk or a blocked path explains why requests fail, so it stays the headline.
  private ClusterSummary withNumbers(UnservedRequests requests) {
    String worst = level.equals("critical") ? level : requests.level();
    return new ClusterSummary(worst, message, reason + " " + requests.numbers(), advice);
  }

  /// A member that is away is named too, because requests may have waited for it. A suspect that
  /// still reports its load is only slow.
  private static ClusterSummary unserved(UnservedRequests requests, List<Member> members) {
    List<String> away =
        notAlive(members).stream()
            .filter(member -> member.load().isEmpty())
            .map(Member::name)
            .toList();
    String cause = away.isEmpty() ? "" : are(away) + " away. ";
    String cure =
        away.isEmpty()
            ? ""
            : "Start the nodes that have stopped, or fix the network. If that does not help: ";
    return new ClusterSummary(
        requests.level(), requests.message(), cause + requests.reason(), cure + requests.advice());
  }

  /// Nothing is known of a silent member's requests, so the summary must not say that all is well.
  private static Optional<ClusterSummary> silent(ClusterView view) {
    return view.silent().isEmpty()
        ? Optional.empty()
        : Optional.of(
            new ClusterSummary(
                "warning",
                are(view.silent()) + " slow to answer; requests there may be refused or fail.",
                "A member that does not report its load within three seconds is overloaded, or has just stopped or lost its network.",
                "Ask again in a few seconds. If it stays so, check the CPU use and the log of "
                    + MemberNames.of(view.silent())
                    + "."));
  }

  private static List<Member> notAlive(List<Member> members) {
    return members.stream().filter(member -> !member.stateLabel().equals("alive")).toList();
  }

  private static Optional<ClusterSummary> away(List<Member> members) {
    List<Member> away = notAlive(members);
    if (away.isEmpty()) {
      return Optional.empty();
    }
    String state =
        Stream.of("dead", "suspect", "restarting")
            .filter(each -> away.stream().map(Member::stateLabel).allMatch(each::equals))
            .findAny()
            .orElse("away");
    return warning(
        are(away.stream().map(Member::name).toList()) + " " + state,
        "Each key still has a majority of its replicas, but another failure could make some keys unavailable.",
        state.equals("restarting")
            ? WAIT
            : "Start the nodes that have stopped, or fix the network. Until then, do not stop another node.");
  }

  private static Optional<ClusterSummary> badDisks(ClusterView view) {
    if (!view.awaited().isEmpty()) {
      return warning(
          are(view.awaited()) + " missing after a forced recovery",
          "Some partitions continued without most of their replicas, so their latest writes may be missing.",
          "Start these members with their old disks to get the writes back.");
    }
    if (!view.outdated().isEmpty()) {
      return warning(
          are(view.outdated()) + " running on an outdated disk",
          "A member came back with an earlier copy of its disk, so it serves no data.",
          "Wait until its process exits, then follow the instructions at the end of its log.");
    }
    return view.damaged().isEmpty()
        ? Optional.empty()
        : warning(
            "This node has damaged replicas",
            "It does not serve these partitions until it has copied them again from other nodes.",
            "Check its disk.");
  }

  private static Optional<ClusterSummary> tooFew(ClusterView view, List<Member> members) {
    int count = members.size();
    return count >= view.replication()
        ? Optional.empty()
        : warning(
            "Each key has at most %d of %d replicas".formatted(count, view.replication()),
            "The cluster has fewer members than its replication factor.",
            startOrAdd(view, members)
                + " until the cluster has %d members.".formatted(view.replication()));
  }

  /// Of two zones, one has the majority of each key's replicas. That is what remains after the loss
  /// of one of three machines with several nodes each. A single zone is taken to be intended.
  private static Optional<ClusterSummary> twoZones(ClusterView view, List<Member> members) {
    List<String> zones = members.stream().map(Member::zone).distinct().sorted().toList();
    return zones.size() != 2 || zones.contains("")
        ? Optional.empty()
        : warning(
            "The replicas are in only two zones",
            "The loss of zone %s or %s would make keys unavailable, and could lose writes."
                .formatted(zones.getFirst(), zones.getLast()),
            startOrAdd(view, members) + " in a third zone.");
  }

  /// The beginning of the advice for a cluster that lacks members. It names the dead nodes that
  /// were not replaced, but not after a forced council: the nodes that it gave up must stay
  /// stopped.
  private static String startOrAdd(ClusterView view, List<Member> members) {
    List<String> present = members.stream().map(Member::name).toList();
    List<String> dead =
        view.members().stream()
            .filter(member -> member.stateLabel().equals("dead"))
            .map(Member::name)
            .filter(name -> !present.contains(name))
            .distinct()
            .toList();
    return dead.isEmpty() || view.forcedEpoch() > 0
        ? "Add nodes"
        : "Start " + MemberNames.of(dead) + " again, or add nodes";
  }

  /// A join is a warning only if it is blocked, or if keys lack a replica until it ends, as after a
  /// member has lost its disk.
  private static Optional<ClusterSummary> joining(ClusterView view) {
    List<Activity> joins =
        view.activities().stream().filter(each -> each.kind().equals(Activity.JOIN)).toList();
    if (joins.isEmpty() || view.stable()) {
      return Optional.empty();
    }
    List<Activity> blocked = joins.stream().filter(join -> join.obstacle().isPresent()).toList();
    if (!blocked.isEmpty()) {
      return warning(
          MemberNames.of(names(blocked)) + " cannot finish joining",
          blocked.getFirst().message(),
          "Start members that are away, and enlarge full disks. If there are none, check the nodes' logs and the network between the nodes. 'trefoil decommission' cancels a join.");
    }
    long total = joins.stream().mapToLong(Activity::total).sum();
    long left = total - joins.stream().mapToLong(Activity::done).sum();
    String state = are(names(joins)) + " joining";
    String reason =
        left > 0
            ? "A new member is ready when it holds its whole share; %d of %d partitions are left to copy."
                .formatted(left, total)
            : "All %d partitions are copied, and the replicas are being checked.".formatted(total);
    return view.partitions().underReplicated() > 0
        ? warning(state, reason + " Until then, some keys lack a replica.", WAIT)
        : Optional.of(new ClusterSummary("ok", state + "; all keys are available.", reason, WAIT));
  }

  private static List<String> names(List<Activity> joins) {
    return joins.stream().flatMap(join -> join.member().stream()).toList();
  }

  private static Optional<ClusterSummary> starting(ClusterView view) {
    return view.starting().isEmpty()
        ? Optional.empty()
        : warning(
            are(view.starting()) + " starting",
            "A restarted member is ready when it has caught up and answers promptly.",
            WAIT);
  }

  private static Optional<ClusterSummary> unstable(ClusterView view) {
    if (view.stable()) {
      return Optional.empty();
    }
    if (view.partitions().moving() > 0) {
      return warning(
          "Data is moving",
          "A member is leaving, was evicted or has returned, or the replication factor has changed.",
          WAIT);
    }
    return view.partitions().underReplicated() > 0
        ? warning(
            "Some keys lack a replica", "A member has not received all of its data yet.", WAIT)
        : warning(
            "Replicas are being checked",
            "The nodes have not yet confirmed that all replicas are equal and stored on the right members.",
            WAIT);
  }

  private static Optional<ClusterSummary> warning(String state, String reason, String advice) {
    return Optional.of(
        new ClusterSummary("warning", state + "; all keys are available.", reason, advice));
  }

  private static Optional<ClusterSummary> critical(String message, String reason, String advice) {
    return Optional.of(new ClusterSummary("critical", message, reason, advice));
  }
}
