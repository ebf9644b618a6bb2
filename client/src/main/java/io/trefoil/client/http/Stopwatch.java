package io.trefoil.client.http;

import java.time.Duration;
import java.time.InstantSource;

/**
 * Measures a time on which a promise rests, such as that of a lock. {@link System#nanoTime} alone
 * would not do: it stands still while the machine is suspended, and the cluster's time goes on. So
 * the wall clock counts whenever it has gone further. Safe for many threads.
 */
public final class Stopwatch {
  private final InstantSource wallClock;
  private final long startMillis;
  private final long startNanos = System.nanoTime();

  /** Starts it. */
  public Stopwatch(InstantSource wallClock) {
    this.wallClock = wallClock;
    this.startMillis = wallClock.millis();
  }

  /** The time since the start, with {@link #missed}. */
  public Duration elapsed() {
    return missed().plus(awake());
  }

  /**
   * The part that {@link System#nanoTime} has not counted: the machine was suspended, or its clock
   * was set forward. Otherwise it is about zero.
   */
  public Duration missed() {
    Duration ahead = Duration.ofMillis(wallClock.millis() - startMillis).minus(awake());
    return ahead.isNegative() ? Duration.ZERO : ahead;
  }

  private Duration awake() {
    return Duration.ofNanos(System.nanoTime() - startNanos);
  }
}
