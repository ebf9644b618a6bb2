package io.trefoil.runtime.observe;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.OptionalLong;

/// Keeps a message that may repeat all the time from filling the log: the first one is written, and
/// then one per interval. Safe for many threads.
public final class LogLimit {

  private final long intervalNanos;
  private final int most;

  @GuardedBy("this")
  private int written;

  @GuardedBy("this")
  private long dueNanos;

  @GuardedBy("this")
  private long leftOut;

  /// A limit that lets the first message through.
  public LogLimit(Duration interval) {
    this(interval, 1);
  }

  /// The same with so many messages per interval.
  public LogLimit(Duration interval, int most) {
    this.intervalNanos = interval.toNanos();
    this.most = most;
  }

  /// A message is about to be written.
  ///
  /// @return how many were left out since the last one; empty if this one is left out, too
  public OptionalLong next() {
    return next(System.nanoTime());
  }

  synchronized OptionalLong next(long nanos) {
    if (written == 0 || nanos - dueNanos >= 0) {
      written = 0;
      dueNanos = nanos + intervalNanos;
    }
    if (written == most) {
      leftOut++;
      return OptionalLong.empty();
    }
    written++;
    long before = leftOut;
    leftOut = 0;
    return OptionalLong.of(before);
  }
}
