package io.trefoil.cli.serve;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// Judges from the requests of the [WarmUp] whether the node is warm. Thread-safe.
///
/// A request is *late* if it takes much longer than the quickest of its kind, so the distance to
/// other nodes does not count. A few requests can be prompt while Java is still compiling the code
/// that many would need. So the compilers must have calmed down as well.
final class WarmUpCriterion {
  /// What a request may take beyond twice the quickest: one period of a CPU quota.
  private static final long SLACK_NANOS = Duration.ofMillis(100).toNanos();

  private static final int REQUESTS_PER_LATE = 10;

  /// The compilers may work for one millisecond per request, and for one more after each so many
  /// rounds. On a slow machine they take longer for the same progress.
  private static final double ROUNDS_PER_MILLI = 20;

  @GuardedBy("this")
  private int rounds;

  @GuardedBy("this")
  private final Map<Object, Long> quickestNanos = new HashMap<>();

  @GuardedBy("this")
  private double requests;

  @GuardedBy("this")
  private double late;

  @GuardedBy("this")
  private double compilerMillis;

  /// Counts a request that has been answered.
  synchronized void answered(Object kind, long nanos) {
    requests++;
    late += nanos > 2 * quickestNanos.merge(kind, nanos, Math::min) + SLACK_NANOS ? 1 : 0;
  }

  /// Ends a round, and tells whether the node is warm. Each earlier round counts half as much as
  /// the next, because the compilers work in bursts.
  ///
  /// @param compiledMillis how long the compilers have worked in this round
  synchronized boolean endRound(long compiledMillis) {
    rounds++;
    compilerMillis += compiledMillis;
    boolean isWarm =
        requests >= REQUESTS_PER_LATE * (late + 1)
            && compilerMillis <= (1 + rounds / ROUNDS_PER_MILLI) * requests;
    requests /= 2;
    late /= 2;
    compilerMillis /= 2;
    return isWarm;
  }
}
