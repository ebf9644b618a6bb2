package io.trefoil.cli.client;

/// Copies keep the moment when they expire, but a node takes only a time to live.
public final class TimeLeft {

  /// A store takes no shorter `ttl`.
  public static final long LEAST_MILLIS = 100;

  /// From here on a `ttl` is written in seconds.
  private static final long LONG_MILLIS = 10_000_000_000L;

  private TimeLeft() {}

  /// The time until a moment, as `ttl` of an operation.
  ///
  /// @param millis the moment, in milliseconds since 1970
  public static String until(long millis) {
    long left = Math.max(LEAST_MILLIS, millis - System.currentTimeMillis());
    return left < LONG_MILLIS ? left + "ms" : left / 1000 + "s";
  }
}
