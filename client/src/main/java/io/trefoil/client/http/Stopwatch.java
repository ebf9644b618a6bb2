package io.trefoil.client.http;

import java.time.Duration;
import java.time.InstantSource;

/**
 * Measures a time on which safety depends, such as how long a lock is still held. {@link
 * System#nanoTime} alone is not enough: it stands still while the machine is suspended, but the
 * lock expires anyway. So the stopwatch shows the larger of the monotonic time and the wall-clock
 * time since its start. Thread-safe.
 */
public final class Stopwatch {
  private final InstantSource wallClock;
  private final long startMillis;
  private final long startNanos = System.nanoTime();

  /** Starts the stopwatch. */
  public Stopwatch(InstantSource wallClock) {
    this.wallClock = wallClock;
    this.startMillis = wallClock.millis();
  }

  /** The time since the start, including the {@link #missed} time. */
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
