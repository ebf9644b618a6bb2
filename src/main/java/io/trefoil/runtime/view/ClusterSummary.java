package io.trefoil.runtime.view;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.trefoil.core.map.protocol.MemberStatus;
import io.trefoil.runtime.view.ClusterView.Member;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The state of the cluster in words: the worst thing that the answering node knows.
///
/// @param level `ok`; `warning` if all keys are served, but something is amiss; else `critical`
/// @param message the state, and what it means for the keys
/// @param reason why it is so; null if all is well
/// @param advice what to do; null if all is well
@RegisterForReflection
public record ClusterSummary(String level, String message, String reason, String advice) {

  private static final int MAX_NAMES = 3;
  private static final int FULL_PERCENT = 100;
  private static final String WAIT = "Nothing; 'trefoil await-stable' waits for the end.";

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
    return unavailable(view)
        .or(() -> full(members))
        .or(() -> away(members))
        .or(() -> badDisks(view))
        .or(() -> tooFew(view, members))
        .or(() -> unstable(view))
        .orElseGet(
            () ->
                new ClusterSummary(
                    "ok",
                    "All %d members are alive; all keys are available, with %d replicas each."
                        .formatted(members.size(), view.replication()),
                    null,
                    null));
  }

  private static Optional<ClusterSummary> unavailable(ClusterView view) {
    if (view.id().isEmpty()) {
      return critical(
          "This node is in no cluster yet; it serves no keys.",
          "It has no cluster map.",
          "Start all seeds, and check that they reach each other. The log says what it waits for.");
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
            .orElse("By the council's last report, their partitions have no majority of replicas."),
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
            "A member with a full disk takes no new values.",
            "Delete keys, enlarge the disks, or add nodes.");
  }

  private static Optional<ClusterSummary> away(List<Member> members) {
    List<Member> away =
        members.stream().filter(member -> !member.stateLabel().equals("alive")).toList();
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
        "Each key still has a majority of its replicas, but fewer failures are survived now.",
        state.equals("restarting")
            ? WAIT
            : "Start what has stopped, or fix the network. Until then, stop no other node.");
  }

  private static Optional<ClusterSummary> badDisks(ClusterView view) {
    if (!view.awaited().isEmpty()) {
      return warning(
          are(view.awaited()) + " awaited",
          "Partitions went on without a majority, so their latest writes may be missing.",
          "Start these members with their disks, which brings the writes back.");
    }
    if (!view.outdated().isEmpty()) {
      return warning(
          are(view.outdated()) + " outdated",
          "A member came back with an earlier copy of its disk, so it serves no data.",
          "Wait until it ends, and follow the last lines of its log.");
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
            "There are too few members. 'Fully replicated' only means that each member has a replica.",
            "Start more nodes, until there are %d.".formatted(view.replication()));
  }

  private static Optional<ClusterSummary> unstable(ClusterView view) {
    if (view.stable()) {
      return Optional.empty();
    }
    if (view.partitions().moving() > 0) {
      return warning("Data is moving", "The members or the replication factor have changed.", WAIT);
    }
    return view.partitions().underReplicated() > 0
        ? warning("Some keys lack a replica", "A member does not have all its data yet.", WAIT)
        : warning(
            "Replicas are being checked",
            "Not all replicas are known to be equal and in their places yet.",
            WAIT);
  }

  private static Optional<ClusterSummary> warning(String state, String reason, String advice) {
    return Optional.of(
        new ClusterSummary("warning", state + "; all keys are available.", reason, advice));
  }

  private static Optional<ClusterSummary> critical(String message, String reason, String advice) {
    return Optional.of(new ClusterSummary("critical", message, reason, advice));
  }

  /// The members as the subject of a sentence, with its verb.
  private static String are(List<String> names) {
    String subject =
        names.size() > MAX_NAMES
            ? names.size() + " members"
            : String.join(" and ", names.stream().sorted().toList());
    return subject + (names.size() == 1 ? " is" : " are");
  }
}
