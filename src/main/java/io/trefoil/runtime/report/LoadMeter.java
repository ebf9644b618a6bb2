package io.trefoil.runtime.report;

import io.micrometer.core.instrument.Counter;
import io.trefoil.core.model.report.NodeLoad;
import io.trefoil.core.operation.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/// Measures the [NodeLoad] of this node over the last six to eight seconds.
///
/// It notes its counters and the CPU time once a second, and the load is the difference from the
/// oldest note. Everything else is read only when somebody asks, and at most once a second.
final class LoadMeter {

  /// Longer: a few failures are noticed more reliably, but the summary is back to normal later.
  private static final long WINDOW_NANOS = 6_000_000_000L;

  private final Counter refused;
  private final LongSupplier cpuNanos;
  private final ProcessUsage process;
  private final long memoryLimitBytes;

  /// The oldest first.
  private final List<Totals> samples = new ArrayList<>();

  private Optional<NodeLoad> latest = Optional.empty();
  private long served;
  private long failed;

  private record Totals(long nanos, long served, long refused, long failed, long cpuNanos) {}

  /// A meter that begins at the time 0.
  ///
  /// @param refused the metric `trefoil.overloaded`. The meter only reads it, because it also
  ///   counts requests that never become an operation
  /// @param cpuNanos the CPU time of the process so far
  LoadMeter(Counter refused, LongSupplier cpuNanos, ProcessUsage process, long memoryLimitBytes) {
    this.refused = refused;
    this.cpuNanos = cpuNanos;
    this.process = process;
    this.memoryLimitBytes = memoryLimitBytes;
    samples.add(totals(0));
  }

  /// Counts an operation that has ended.
  void count(Outcome outcome) {
    switch (outcome) {
      case Outcome.NotDone(Outcome.Reason.Overloaded _) -> {
        // The service counts it in the metric.
      }
      case Outcome.NotDone _, Outcome.Unknown _ -> failed++;
      case Outcome _ -> served++;
    }
  }

  /// Moves the window forward. To be called about once a second.
  void sample(long nanos) {
    samples.add(totals(nanos));
    while (nanos - samples.get(1).nanos >= WINDOW_NANOS) {
      samples.removeFirst();
    }
    latest = Optional.empty();
  }

  /// The load up to now, or up to the first call since the last [#sample].
  NodeLoad load(long nanos) {
    latest = latest.or(() -> Optional.of(between(samples.getFirst(), totals(nanos))));
    return latest.orElseThrow();
  }

  private NodeLoad between(Totals from, Totals to) {
    long millis = Math.max(1, (to.nanos - from.nanos) / 1_000_000);
    return new NodeLoad(
        natural(millis),
        natural(to.served - from.served),
        natural(to.refused - from.refused),
        natural(to.failed - from.failed),
        natural((to.cpuNanos - from.cpuNanos) / 1_000 / millis),
        process.cpuLimitMillicores(Runtime.getRuntime().availableProcessors()),
        process.memoryBytes(),
        memoryLimitBytes);
  }

  private Totals totals(long nanos) {
    return new Totals(nanos, served, (long) refused.count(), failed, cpuNanos.getAsLong());
  }

  private static int natural(long number) {
    return Math.clamp(number, 0, Integer.MAX_VALUE);
  }
}
