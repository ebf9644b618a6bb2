package io.trefoil.core.clock;

import io.trefoil.core.machine.Now;
import java.time.Duration;

/// Notices that the process was frozen, and tells how long a request may have waited for it in a
/// buffer. The request itself does not say when it was sent.
///
/// A process that works does something at least every [#PULSE]. If a pulse is late and nothing was
/// done in between, the process stood still. The requests of the next second may be as old as that.
/// If much had piled up, the pulses stay late while the process works it off, and then old requests
/// arrive for longer.
public final class FreezeDetector {

  /// How often the process shows that it works.
  public static final Duration PULSE = Duration.ofMillis(250);

  /// A pulse may be late by that much.
  private static final long TOLERATED_MILLIS = 100;

  /// How long after a stall old requests still arrive.
  private static final long AFTERMATH_MILLIS = 1_000;

  /// A process whose pulses are late by that much after a stall is still working off what piled up.
  private static final long BUSY_NANOS = 10_000_000;

  /// After this time a process counts as busy, not as behind.
  private static final long MAX_AFTERMATH_MILLIS = 10_000;

  private boolean isWorking;
  private Now last = new Now(0, 0);
  private long stalledMillis;
  private long thawedMillis;
  private long aftermathUntil;

  /// The process does something.
  ///
  /// @return whether it stood still until now
  public boolean observe(Now now) {
    long idle = now.nanosSince(last) / 1_000_000;
    boolean stoodStill = isWorking && idle > PULSE.toMillis() + TOLERATED_MILLIS;
    if (stoodStill) {
      stalledMillis = idle;
      thawedMillis = now.millis();
      aftermathUntil = now.millis() + AFTERMATH_MILLIS;
    }
    isWorking = true;
    last = now;
    return stoodStill;
  }

  /// A pulse came late by so much.
  public void pulsed(long lateNanos) {
    boolean isBehind =
        last.millis() < aftermathUntil
            && lateNanos > BUSY_NANOS
            && last.millis() < thawedMillis + MAX_AFTERMATH_MILLIS;
    if (isBehind) {
      aftermathUntil = last.millis() + AFTERMATH_MILLIS;
    }
  }

  /// How long a request that is handled now may have waited already.
  public long waitedMillis() {
    return last.millis() < aftermathUntil ? stalledMillis : 0;
  }
}
