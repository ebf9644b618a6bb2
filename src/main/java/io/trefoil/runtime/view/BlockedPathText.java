package io.trefoil.runtime.view;

import io.trefoil.runtime.view.ClusterSummary.Finding;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/// Puts blocked paths into words for the [ClusterSummary].
final class BlockedPathText {

  private BlockedPathText() {}

  /// A warning that names the members; empty if no path is blocked. It is about one protocol only:
  /// UDP comes first, because the checks of TCP depend on it.
  static Optional<Finding> of(List<BlockedPath> paths) {
    return where(paths, "udp")
        .map(
            where ->
                new Finding(
                    "warning",
                    where + "; requests may be slow or fail.",
                    "These members are alive, but do not get each other's datagrams. TCP may be blocked as well.",
                    "Allow UDP and TCP on the peer port between all members, in both directions. Check the firewall rules, network policies and routes."))
        .or(
            () ->
                where(paths, "tcp")
                    .map(
                        where ->
                            new Finding(
                                "warning",
                                where + "; large values, listings and copying may fail.",
                                "Datagrams get through, but packets above about 1 kB need a TCP stream, and they do not arrive.",
                                "Allow TCP on the peer port between all members, in both directions. If a connection can be made, the network loses large segments: check its MTU.")));
  }

  /// Such as "TCP is blocked from a to b and c, from b to a". Of many senders, those with most
  /// receivers are named.
  private static Optional<String> where(List<BlockedPath> all, String protocol) {
    List<BlockedPath> paths =
        all.stream()
            .filter(path -> path.protocol().equals(protocol))
            .sorted((one, other) -> other.to().size() - one.to().size())
            .toList();
    if (paths.isEmpty()) {
      return Optional.empty();
    }
    String named =
        paths.stream()
            .limit(MemberNames.MAX_NAMES)
            .map(path -> "from " + path.from() + " to " + MemberNames.of(path.to()))
            .collect(Collectors.joining(", "));
    int more = paths.size() - MemberNames.MAX_NAMES;
    return Optional.of(
        protocol.toUpperCase(Locale.ROOT)
            + " is blocked "
            + named
            + (more > 0 ? ", and from " + more + " more" : ""));
  }
}
