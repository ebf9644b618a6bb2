package io.trefoil.cli.client;

import java.time.Duration;

/// Copies keep the moment when they expire, but a node takes only a time to live.
public final class TimeLeft {

  /// A store takes no shorter time.
  public static final long MIN_MILLIS = 100;

  /// The largest number that a node takes before a unit.
  private static final long LARGEST = 99_999_999_999L;

  private TimeLeft() {}

  /// The time until a moment, as `timeLeft` of an operation.
  ///
  /// @param millis the moment, in milliseconds since 1970
  public static String until(long millis) {
    long left = Math.max(MIN_MILLIS, millis - System.currentTimeMillis());
    if (left <= LARGEST) {
      return left + "ms";
    }
    Duration time = Duration.ofMillis(left);
    return time.toSeconds() <= LARGEST
        ? time.toSeconds() + "s"
        : Math.min(time.toDays(), LARGEST) + "d";
  }
}
