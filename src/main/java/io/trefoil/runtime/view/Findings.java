package io.trefoil.runtime.view;

import static io.trefoil.runtime.view.MemberNames.are;

import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.RestoreState;
import io.trefoil.runtime.view.ClusterSummary.Finding;
import io.trefoil.runtime.view.ClusterView.Member;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds everything that is amiss in a [ClusterView], and puts it into words.
final class Findings {

  private static final int FULL_PERCENT = 100;

  private static final String WAIT =
      "No action is needed. To wait until the cluster is stable, run 'trefoil await-stable'.";

  private static final String BRING_BACK =
      "Start the members that are away, or fix the network between the members.";

  /// For how long the summary reports a forced recovery.
  private static final Duration FORCED_IS_SHOWN = Duration.ofHours(1);

  /// For how long the failures of the outage before it are still counted, at most.
  private static final Duration FORCED_EXPLAINS_FAILURES = Duration.ofSeconds(30);

  private static final List<String> LEVELS = List.of("critical", "warning", "ok");

  /// A clone hears no other node. Advice about an outage would be wrong, and dangerous.
  private static final Finding CLONED =
      new Finding(
          "critical",
          "This node is a refused clone; it serves no keys, and does not know the state of the cluster.",
          "A living member has its name and identity.",
          "Stop this process, and ask another node.");

  /// To such a node, the members that it has not heard from yet look like an outage.
  private static final Finding UNINFORMED =
      new Finding(
          "warning",
          "This node is starting; it does not know the state of the cluster yet.",
          "It has not heard from all members yet, or the council has not confirmed it.",
          "Ask again in a few seconds, or ask another node.");

  private static final Finding CLOSED =
      new Finding(
          "critical",
          "The cluster waits for its restore; it serves no clients.",
          "It was founded with trefoil.cluster.await-restore, and has not been opened yet.",
          "Run 'trefoil restore TARGET --open'. Without a restore, 'trefoil open' opens the cluster with what it holds, which may be a part of an earlier restore.");

  private final ClusterView view;

  /// The active and the leaving members.
  private final List<Member> members;

  /// What makes requests fail, or their number if no cause is known.
  private final List<Finding> failures;

  /// Whether a warning may add that all keys are available.
  private final boolean isServing;

  Findings(ClusterView view) {
    this.view = view;
    Set<MemberStatus> serving = Set.of(MemberStatus.ACTIVE, MemberStatus.LEAVING);
    members =
        view.members().stream()
            .filter(member -> member.status().filter(serving::contains).isPresent())
            .toList();
    failures = failures();
    isServing = failures.isEmpty();
  }

  /// The worst first. A finding is left out if it only follows from another one, and its advice
  /// would contradict that one's. A join that goes well is the only finding of the level `ok`.
  List<Finding> all() {
    if (view.cloned()) {
      return List.of(CLONED);
    }
    if (!view.informed() && view.id().isPresent()) {
      return List.of(UNINFORMED);
    }
    boolean isOutage = unavailable().isPresent();
    List<Finding> ofMembers =
        Stream.of(away().filter(_ -> !isOutage), awaited(), outdated(), damaged(), tooFew())
            .flatMap(Optional::stream)
            .toList();
    List<Finding> all = new ArrayList<>(failures);
    all.addAll(ofMembers);
    silent().ifPresent(all::add);
    joining()
        .or(() -> starting().filter(_ -> !isOutage))
        .or(() -> unstable().filter(_ -> !isOutage && ofMembers.isEmpty()))
        .ifPresent(all::add);
    forced(FORCED_IS_SHOWN)
        .filter(found -> all.stream().noneMatch(each -> each.message().equals(found.message())))
        .ifPresent(all::add);
    setAside().ifPresent(all::add);
    onlyTwo("zone", Member::zone).or(() -> onlyTwo("machine", Member::machine)).ifPresent(all::add);
    soleSeed().ifPresent(all::add);
    differentTokens().ifPresent(all::add);
    all.sort(Comparator.comparingInt(each -> LEVELS.indexOf(each.level())));
    return List.copyOf(all);
  }

  /// The message for a cluster without findings.
  String allIsWell() {
    return "All %d members are alive; all keys are available, with %d replicas each."
        .formatted(members.size(), view.replication());
  }

  private List<Finding> failures() {
    List<Finding> causes = new ArrayList<>();
    view.state().filter(RestoreState.Phase.CLOSED::equals).ifPresent(_ -> causes.add(CLOSED));
    unavailable().ifPresent(causes::add);
    forced(FORCED_EXPLAINS_FAILURES)
        .filter(_ -> causes.isEmpty() && UnservedRequests.ifMany(view.members()).isPresent())
        .ifPresent(causes::add);
    full().ifPresent(causes::add);
    BlockedPathText.of(view.blocked()).ifPresent(causes::add);
    UnservedRequests.ifMany(view.members())
        .ifPresent(
            requests ->
                causes.addFirst(
                    causes.isEmpty()
                        ? unserved(requests)
                        : withNumbers(causes.removeFirst(), requests)));
    return causes;
  }

  private Optional<Finding> unavailable() {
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
        keys + " keys are unavailable" + cause(),
        view.outage()
            .map(Outage::message)
            .orElse(
                "According to the council's last report, most replicas of these keys do not answer."),
        view.outage()
            .map(Findings::wayOut)
            .orElse(forced(FORCED_EXPLAINS_FAILURES).isPresent() ? WAIT : BRING_BACK));
  }

  private String cause() {
    if (view.outage().filter(Findings::endsByItself).isPresent()) {
      return " for a moment.";
    }
    List<String> emptied = view.outage().map(Outage::emptied).orElse(List.of());
    List<String> away = view.waitingFor().stream().filter(name -> !emptied.contains(name)).toList();
    return (away.isEmpty() ? "" : " at this node; " + are(away) + " away")
        + (emptied.isEmpty() ? "" : "; " + are(emptied) + " running with an empty data directory")
        + ".";
  }

  /// Whether the members that are away have been given up already.
  private static boolean endsByItself(Outage outage) {
    return outage.commands().isEmpty() && outage.secondsLeft().isPresent();
  }

  private static String wayOut(Outage outage) {
    if (endsByItself(outage)) {
      return WAIT;
    }
    String back =
        outage.emptied().isEmpty()
            ? BRING_BACK
            : "If the data directories still exist, as on volumes that were not mounted, start the members with them.";
    return outage.commands().isEmpty()
        ? back
        : back + " Then nothing is lost. " + lastResort(outage.commands().getFirst());
  }

  /// One node cannot tell lost members from members that it is cut off from, and that go on
  /// writing. So no command that gives members up is named without these steps.
  private static String lastResort(String command) {
    return "This node may be the one that is cut off, so first ask the other nodes, on their own machines."
        + " Only if none of them serves these keys and the disks are lost, stop the named nodes for good, and then run '%s'."
            .formatted(command);
  }

  private Optional<Finding> full() {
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
            "Delete keys, enlarge the disks, or add nodes. To find a large prefix, show the sizes in"
                + " the console's key browser, or run 'trefoil count PREFIX --long'.");
  }

  /// An outage, a full disk or a blocked path explains why requests fail, so it gets their numbers.
  private static Finding withNumbers(Finding cause, UnservedRequests requests) {
    return new Finding(
        cause.level().equals("critical") ? cause.level() : requests.level(),
        cause.message(),
        cause.reason() + " " + requests.numbers(),
        cause.advice());
  }

  /// If no key or client stands out, a member that is away is named, because requests may have
  /// waited for it. A suspect that still reports its load is only slow.
  private Finding unserved(UnservedRequests requests) {
    List<String> away =
        notAlive().stream().filter(member -> member.load().isEmpty()).map(Member::name).toList();
    Optional<String> culprit = requests.culprit(view.busiest());
    String cause = "";
    String advice = requests.advice();
    if (culprit.isPresent()) {
      cause = culprit.get() + " ";
      advice = requests.adviceOnCulprit();
    } else if (!away.isEmpty()) {
      cause = are(away) + " away. ";
      advice =
          "Start the nodes that have stopped, or fix the network. If that does not help: " + advice;
    }
    return new Finding(requests.level(), requests.message(), cause + requests.reason(), advice);
  }

  /// Nothing is known of a silent member's requests, so the summary must not say that all is well.
  private Optional<Finding> silent() {
    return view.silent().isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Finding(
                "warning",
                are(view.silent()) + " slow to answer; requests there may be refused or fail.",
                "A member that does not report its load within three seconds is overloaded, or has just stopped or lost its network.",
                "Ask again in a few seconds. If it stays so, check the CPU use and the log of "
                    + MemberNames.of(view.silent())
                    + "."));
  }

  private List<Member> notAlive() {
    return members.stream().filter(member -> !member.stateLabel().equals("alive")).toList();
  }

  private Optional<Finding> away() {
    List<Member> away = notAlive();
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

  private Optional<Finding> awaited() {
    return view.awaited().isEmpty()
        ? Optional.empty()
        : warning(
            are(view.awaited()) + " missing after a forced recovery",
            "Some partitions continued without most of their replicas, so their latest writes may be missing.",
            "Start these members with their old disks to get the writes back. "
                + lastResort(
                    "trefoil decommission " + String.join(" ", view.awaited()) + " --lost"));
  }

  private Optional<Finding> setAside() {
    List<String> names = view.setAsideAt();
    return names.isEmpty()
        ? Optional.empty()
        : warning(
            are(names) + " keeping a store aside",
            "A node sets its store aside when it was given up, or after damage. The store may have the only copy of some writes.",
            "To get the values out, run 'trefoil recovery dump DATA_DIR/set-aside/N' on the machine of %s, for each folder N there."
                    .formatted(MemberNames.of(names))
                + " When you need them no more, delete the folder set-aside.");
  }

  private Optional<Finding> forced(Duration within) {
    return view.secondsSinceForced()
        .filter(seconds -> seconds < within.toSeconds())
        .map(
            seconds ->
                new Finding(
                    "warning",
                    "Writes may have been lost in a forced recovery.",
                    "%d partitions have continued without most of their replicas, %s ago."
                        .formatted(
                            view.partitions().forced(),
                            seconds < 120 ? seconds + " s" : seconds / 60 + " min"),
                    "Check locks, counters and transactions, and tell the users of the data. This warning ends after an hour."));
  }

  private Optional<Finding> outdated() {
    return view.outdated().isEmpty()
        ? Optional.empty()
        : warning(
            are(view.outdated()) + " running on an outdated disk",
            "A member came back with an earlier copy of its disk, so it serves no data.",
            "Wait until its process exits, then follow the instructions at the end of its log.");
  }

  private Optional<Finding> damaged() {
    return view.damagedAt().isEmpty()
        ? Optional.empty()
        : warning(
            "Replicas are damaged at " + MemberNames.of(view.damagedAt()),
            "A member does not serve such partitions until it has copied them again from other nodes.",
            "Check the disk and the log of " + MemberNames.of(view.damagedAt()) + ".");
  }

  private Optional<Finding> tooFew() {
    int count = members.size();
    List<String> coming =
        view.members().stream()
            .filter(member -> member.stateLabel().equals("alive") && !members.contains(member))
            .map(Member::name)
            .filter(name -> !view.decommissioned().contains(name))
            .toList();
    return count >= view.replication()
        ? Optional.empty()
        : warning(
            "Each key has at most %d of %d replicas".formatted(count, view.replication()),
            "The cluster has fewer members than its replication factor, and waits for more.",
            (count + coming.size() >= view.replication()
                    ? "Wait for the join of %s, and check the log there if it does not begin."
                        .formatted(MemberNames.of(coming))
                    : startOrAdd()
                        + " until the cluster has %d members.".formatted(view.replication()))
                + (count > 1 ? " Until then, do not stop a node." : "")
                + (view.soleSeed() && count == 1 ? " " + Readiness.SOLE_SEED : ""));
  }

  private Optional<Finding> differentTokens() {
    Map<Integer, List<String>> names = new TreeMap<>();
    for (Member member : view.members()) {
      member
          .tokensFingerprint()
          .ifPresent(
              each -> names.computeIfAbsent(each, _ -> new ArrayList<>()).add(member.name()));
    }
    String files =
        names.entrySet().stream()
            .map(file -> file.getKey() + " at " + MemberNames.of(file.getValue()))
            .collect(Collectors.joining("; "));
    return names.size() < 2
        ? Optional.empty()
        : warning(
            "The nodes have different tokens",
            "A revoked token still counts at some nodes, or a new one does not. The fingerprints of their files are "
                + files
                + ".",
            "Give all nodes the same file. The list of its tokens ends with its fingerprint.");
  }

  /// A cluster of an earlier release may have grown with one seed.
  private Optional<Finding> soleSeed() {
    return view.soleSeed() && members.size() > 1
        ? warning(
            "The cluster has only one seed",
            "If that node starts without its disk and finds no other one, it founds an empty cluster.",
            "List two or three nodes in trefoil.cluster.seeds of every node, and restart the seed.")
        : Optional.empty();
  }

  /// Of two zones or machines, one has the majority of each key's replicas. That is what remains
  /// after the loss of one of three machines with several nodes each. A single one is taken to be
  /// intended.
  private Optional<Finding> onlyTwo(String kind, Function<Member, String> domain) {
    List<String> names = members.stream().map(domain).distinct().sorted().toList();
    return names.size() != 2 || names.contains("")
        ? Optional.empty()
        : warning(
            "The replicas are in only two " + kind + "s",
            "The loss of %s %s or %s would make keys unavailable, and could lose writes."
                .formatted(kind, names.getFirst(), names.getLast()),
            startOrAdd() + " in a third " + kind + ".");
  }

  /// The beginning of the advice for a cluster that lacks members. It names the dead nodes that
  /// were not replaced, but not after a forced council: the nodes that it gave up must stay
  /// stopped.
  private String startOrAdd() {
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
  private Optional<Finding> joining() {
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
        : Optional.of(new Finding("ok", state + "; all keys are available.", reason, WAIT));
  }

  private static List<String> names(List<Activity> joins) {
    return joins.stream().flatMap(join -> join.member().stream()).toList();
  }

  private Optional<Finding> starting() {
    return view.starting().isEmpty()
        ? Optional.empty()
        : warning(
            are(view.starting()) + " starting",
            "A restarted member is ready when it has caught up and answers promptly.",
            WAIT);
  }

  private Optional<Finding> unstable() {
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

  private Optional<Finding> warning(String state, String reason, String advice) {
    return Optional.of(
        new Finding(
            "warning", state + (isServing ? "; all keys are available." : "."), reason, advice));
  }

  private static Optional<Finding> critical(String message, String reason, String advice) {
    return Optional.of(new Finding("critical", message, reason, advice));
  }
}
