package io.trefoil.core.machine;

/// The wait before an unanswered request is sent again. It doubles from `firstNanos` up to
/// `maxNanos`, so that repetitions do not slow down a busy peer even more.
public record Backoff(long firstNanos, long maxNanos) {

  /// The next wait in nanoseconds, for a request that has been repeated so many times.
  public long afterRepeats(int repeats) {
    boolean overflows = repeats >= Long.numberOfLeadingZeros(firstNanos);
    return overflows ? maxNanos : Math.min(firstNanos << repeats, maxNanos);
  }

  /// The next wait in nanoseconds, for a request that was first sent so long ago.
  public long afterNanos(long unansweredNanos) {
    return Math.clamp(unansweredNanos, firstNanos, maxNanos);
  }
}
