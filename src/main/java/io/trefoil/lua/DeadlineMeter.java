package io.trefoil.lua;

import java.lang.management.ManagementFactory;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Passes steps on to a script's meter, and exhausts that meter once the script has used
/// [Sandbox#MAX_PROCESSOR_TIME]. This ends a script whose steps are few but very slow.
///
/// The deadline is in the processor time of the current thread, which does not advance while the
/// process is paused or waits for a processor. So a busy machine does not make a script fail.
final class DeadlineMeter implements StepMeter {

  private final StepMeter meter;
  private final LongSupplier processorNanos;
  private final LongSupplier elapsedNanos;

  /// By `processorNanos`.
  private long deadline;

  /// By `elapsedNanos`. Reading the processor time costs a system call. A thread cannot use more
  /// processor time than has elapsed, so there is no need to read it before this moment.
  private long nextCheck;

  /// A deadline that starts now, for the current thread.
  DeadlineMeter(StepMeter meter) {
    this(meter, ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime, System::nanoTime);
  }

  DeadlineMeter(StepMeter meter, LongSupplier processorNanos, LongSupplier elapsedNanos) {
    this.meter = meter;
    this.processorNanos = processorNanos;
    this.elapsedNanos = elapsedNanos;
    deadline = processorNanos.getAsLong() + Sandbox.MAX_PROCESSOR_TIME.toNanos();
    nextCheck = elapsedNanos.getAsLong() + Sandbox.MAX_PROCESSOR_TIME.toNanos();
  }

  @Override
  public void charge(long steps) {
    meter.charge(isOverdue() ? Long.MAX_VALUE : steps);
  }

  /// Runs a function that is written in Java, and moves the deadline by the time that this takes.
  /// Such functions count their work accurately, so they need no deadline. But they are many times
  /// slower until Java has loaded and compiled them, and that must not make a script fail.
  <T> T excluding(Supplier<T> function) {
    long began = elapsedNanos.getAsLong();
    try {
      return function.get();
    } finally {
      deadline += elapsedNanos.getAsLong() - began;
    }
  }

  private boolean isOverdue() {
    long now = elapsedNanos.getAsLong();
    if (now - nextCheck < 0) {
      return false;
    }
    long left = deadline - processorNanos.getAsLong();
    nextCheck = now + left;
    return left <= 0;
  }
}
