package io.trefoil.runtime.view;

import com.google.errorprone.annotations.FormatMethod;
import io.trefoil.runtime.view.ClusterView.Member;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/// The requests that the members have refused for overload, or that have failed, in the last few
/// seconds. It decides whether they are many, and puts them into words for the [ClusterSummary].
final class UnservedRequests {

  /// One client that sends a request at a time, each ending with its timeout, reaches this number.
  private static final int MIN_COUNT = 3;

  private static final double MIN_SHARE = 0.01;

  /// This many are reported whatever their share. A refused batch counts once and a served batch
  /// counts with all its operations, so the share can be small although many batches are refused.
  private static final int MANY_PER_SECOND = 5;

  private static final double CRITICAL_SHARE = 0.5;

  /// A member that uses this much of its CPU limit is named as a likely cause.
  private static final double BUSY_SHARE = 0.85;

  /// A key or client that has this much of the time of all requests is named as the cause.
  private static final double CULPRIT_SHARE = 0.5;

  private final List<Member> members;
  private final long served;
  private final long refused;
  private final long failed;
  private final double seconds;

  private UnservedRequests(List<Member> all) {
    members = all.stream().filter(member -> member.load().isPresent()).toList();
    served = sum(MemberLoad::served);
    refused = sum(MemberLoad::refused);
    failed = sum(MemberLoad::failed);
    seconds = members.stream().mapToDouble(member -> loadOf(member).seconds()).max().orElse(0);
  }

  /// Sums up the members that have reported. Empty unless many requests were not served.
  static Optional<UnservedRequests> ifMany(List<Member> members) {
    return Optional.of(new UnservedRequests(members)).filter(UnservedRequests::areMany);
  }

  /// `critical` if half of the requests or more were not served, else `warning`.
  String level() {
    return share() >= CRITICAL_SHARE ? "critical" : "warning";
  }

  /// The headline. It speaks of overload unless more requests have failed than were refused.
  String message() {
    long percent = Math.round(100 * share());
    String part = percent == 0 ? "less than 1 %" : percent + " %";
    return isOverload()
        ? "The cluster is overloaded; %s of the requests are refused%s."
            .formatted(part, failed > 0 ? " or fail" : "")
        : "Requests are failing; %s of them are not served.".formatted(part);
  }

  /// One sentence with the counts, and the members at which these requests entered.
  String numbers() {
    List<String> parts = new ArrayList<>();
    if (refused > 0) {
      parts.add(format("%,d got 429 or NOTDONE at %s", refused, at(MemberLoad::refused)));
    }
    if (failed > 0) {
      parts.add(
          format(
              "%,d ended with a timeout, an unknown outcome or another failure at %s",
              failed, at(MemberLoad::failed)));
    }
    return format(
        "Of %,d requests in the last %.0f seconds, %s.",
        served + refused + failed, seconds, String.join("; ", parts));
  }

  /// The [#numbers], and the members that lack CPU.
  String reason() {
    List<String> busy = busy();
    return busy.isEmpty() ? numbers() : numbers() + " " + MemberNames.are(busy) + " short of CPU.";
  }

  /// What the operator can do, and what clients may do.
  String advice() {
    if (!busy().isEmpty()) {
      return "Lower the load, give %s more CPU, or add nodes.%s"
          .formatted(MemberNames.of(busy()), adviceForClients());
    }
    return (isOverload()
            ? "Lower the load, or add nodes. No member is at its CPU limit, so look for a busy"
                + " machine, a slow disk, or a limit that the logs name."
            : "Look for a busy machine, a slow disk or network, and errors in the logs. Check"
                + " that the clients' timeouts are not too short.")
        + adviceForClients();
  }

  /// A sentence on the one key or client that causes it, if there is one. A client whose requests
  /// fail without being refused is more likely a victim.
  Optional<String> culprit(ClusterView.Busiest busiest) {
    boolean isKey = busiest.keyShare() >= CULPRIT_SHARE;
    double share = isKey ? busiest.keyShare() : isOverload() ? busiest.clientShare() : 0;
    return share < CULPRIT_SHARE
        ? Optional.empty()
        : Optional.of(
            format(
                "One %s has taken %.0f %% of the time of all requests in the last minute.",
                isKey ? "hot key" : "client", 100 * share));
  }

  /// What the operator can do if there is a [#culprit].
  String adviceOnCulprit() {
    return "The console's page Traffic and 'trefoil top' name it. Spread the requests of a hot key"
        + " over several keys. Slow a client down, or limit it with"
        + " trefoil.limits.operations-per-second."
        + adviceForClients();
  }

  private String adviceForClients() {
    if (!isOverload()) {
      return " Repeat a write with an unknown outcome only with the same Idempotency-Key.";
    }
    boolean isUneven = names(load -> load.refused() > 0).size() <= members.size() / 2;
    return (isUneven ? " Spread the clients over all members." : "")
        + " Refused requests did nothing, so clients can send them again.";
  }

  private boolean areMany() {
    long count = refused + failed;
    return count >= MIN_COUNT && (share() >= MIN_SHARE || count >= MANY_PER_SECOND * seconds);
  }

  private boolean isOverload() {
    return refused >= failed;
  }

  private double share() {
    return (double) (refused + failed) / (served + refused + failed);
  }

  private List<String> busy() {
    return names(load -> load.cpuCores() >= BUSY_SHARE * load.cpuLimitCores());
  }

  /// The members that have counted some. If they are too many to name, the one with most is named.
  private String at(ToLongFunction<MemberLoad> count) {
    List<String> names = names(load -> count.applyAsLong(load) > 0);
    if (names.size() <= MemberNames.MAX_NAMES) {
      return MemberNames.of(names);
    }
    Member worst =
        members.stream()
            .max(Comparator.comparingLong(member -> count.applyAsLong(loadOf(member))))
            .orElseThrow();
    return MemberNames.of(names) + ", most at " + worst.name();
  }

  private List<String> names(Predicate<MemberLoad> holds) {
    return members.stream().filter(member -> holds.test(loadOf(member))).map(Member::name).toList();
  }

  private long sum(ToLongFunction<MemberLoad> count) {
    return members.stream().map(UnservedRequests::loadOf).mapToLong(count).sum();
  }

  private static MemberLoad loadOf(Member member) {
    return member.load().orElseThrow();
  }

  @FormatMethod
  private static String format(String text, Object... values) {
    return String.format(Locale.ROOT, text, values);
  }
}
