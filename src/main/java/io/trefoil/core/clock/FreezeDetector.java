package io.trefoil.core.clock;

import io.trefoil.core.machine.Now;
import java.time.Duration;

/// Notices that the process was frozen, as by a long garbage collection or SIGSTOP, and estimates
/// how long requests have waited for it.
///
/// Requests pile up in socket buffers during a freeze, and do not say when they were sent. If they
/// got their full timeout afterwards, the node could execute a write long after its client has
/// given up. So [#waitedMillis] is subtracted from their timeout (decision 0027).
///
/// A running process handles an input at least every [#PULSE]. A clearly longer gap is a freeze.
/// For the next second, every request is assumed to be as old as the freeze was long. If the pulses
/// keep coming late, the process is still working off its backlog, and that period is extended, by
/// up to about ten seconds.
public final class FreezeDetector {

  /// How often the process shows that it works.
  public static final Duration PULSE = Duration.ofMillis(250);

  /// A gap may exceed [#PULSE] by this much without counting as a freeze.
  private static final long TOLERATED_MILLIS = 100;

  /// How long after a stall old requests still arrive.
  private static final long AFTERMATH_MILLIS = 1_000;

  /// A process whose pulses are late by that much after a stall is still working off what piled up.
  private static final long BUSY_NANOS = 10_000_000;

  /// This long after a freeze, late pulses are put down to ordinary load, and no longer extend the
  /// period.
  private static final long MAX_AFTERMATH_MILLIS = 10_000;

  private boolean isWorking;
  private Now last = new Now(0, 0);
  private Now lastThaw = new Now(Long.MIN_VALUE, 0);
  private long stalledMillis;
  private long thawedMillis;
  private long aftermathUntil;

  /// Records that the process handles an input now.
  ///
  /// @return the nanoseconds since the previous input
  public long observe(Now now) {
    long idleNanos = now.nanosSince(last);
    long idle = idleNanos / 1_000_000;
    if (isWorking && idle > PULSE.toMillis() + TOLERATED_MILLIS) {
      lastThaw = now;
      // The requests of a longer freeze may still be waiting when a short one interrupts their
      // handling.
      if (!mayHaveBacklog() || idle >= stalledMillis) {
        stalledMillis = idle;
        thawedMillis = now.millis();
      }
      aftermathUntil = now.millis() + AFTERMATH_MILLIS;
    }
    isWorking = true;
    last = now;
    return idleNanos;
  }

  /// When the process last continued after a freeze; before all other times if there was none.
  public Now lastThaw() {
    return lastThaw;
  }

  /// Records how late a pulse was. After a freeze, a late pulse extends the period in which
  /// requests count as old.
  public void pulsed(long lateNanos) {
    if (lateNanos > BUSY_NANOS && mayHaveBacklog()) {
      aftermathUntil = last.millis() + AFTERMATH_MILLIS;
    }
  }

  private boolean mayHaveBacklog() {
    return last.millis() < aftermathUntil && last.millis() < thawedMillis + MAX_AFTERMATH_MILLIS;
  }

  /// How many milliseconds a request that is handled now may already have waited; 0 unless there
  /// was a recent freeze.
  public long waitedMillis() {
    return last.millis() < aftermathUntil ? stalledMillis : 0;
  }
}
