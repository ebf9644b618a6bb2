package io.trefoil.cli.local;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The time that starting nodes have left. It begins anew whenever they make progress, so a slow
/// machine gets as long as it needs.
///
/// A node makes progress while it loads and uses CPU time, and later whenever it logs something
/// new. A node that waits in vain also uses CPU time, and repeats its messages with other numbers,
/// so neither of these counts.
final class StartDeadline {
  private final Duration timeout;
  private final LongSupplier nanos;
  private final Predicate<LocalNode> hasStarted;
  private final Set<String> signs = new HashSet<>();
  private final Set<ChildProcess> started = new HashSet<>();
  private long endNanos;

  StartDeadline(Duration timeout, Predicate<LocalNode> hasStarted, LongSupplier nanos) {
    this.nanos = nanos;
    this.timeout = timeout;
    this.hasStarted = hasStarted;
    this.endNanos = nanos.getAsLong() + timeout.toNanos();
  }

  /// Looks at the nodes that are not ready, and returns whether none of them has made progress
  /// within the timeout.
  boolean isOver(List<ChildProcess> waiting) {
    if (signs.addAll(
        waiting.stream()
            .flatMap(child -> signsOf(child).map(sign -> child.pid() + " " + sign))
            .toList())) {
      endNanos = nanos.getAsLong() + timeout.toNanos();
    }
    return nanos.getAsLong() - endNanos > 0;
  }

  private Stream<String> signsOf(ChildProcess child) {
    Stream<String> messages = child.lastLines().stream().map(line -> line.replaceAll("\\d", ""));
    if (!started.contains(child) && hasStarted.test(child.node())) {
      started.add(child);
    }
    return started.contains(child)
        ? messages
        : Stream.concat(messages, Stream.of(child.cpuTime().toSeconds() + " s"));
  }
}
