package io.trefoil.lua;

import java.lang.management.ManagementFactory;
import java.util.function.Supplier;

/// Counts the work of one script. A step is an instruction of Lua, or other work that takes about
/// as long. The same script on the same data takes the same steps.
///
/// A hostile script can make single instructions slow in ways that Lua does not report: it compares
/// long strings, or chooses keys that collide. As a last resort the processor's time in Lua is
/// limited too. Time in which the thread does not run is not counted.
public final class StepMeter {

  /// The most steps of a script.
  public static final long MAX_STEPS = 1_000_000;

  private static final long MAX_NANOS_PER_STEP = 100;
  private static final long SLICE_NANOS = 1_000_000;

  /// Less time than this is never counted, so that honest scripts are judged by steps alone.
  private static final long FREE_NANOS = 20_000_000;

  /// The same in a hurry.
  private static final long HURRIED_NANOS = 1_000_000;

  private static final ScopedValue<Boolean> HURRY = ScopedValue.newInstance();

  private final boolean isHurried = HURRY.isBound();
  private final long most;
  private long steps;
  private long sliceBegan = System.nanoTime();
  private long processorNanos = -1;
  private long spentNanos;

  /// A meter for so many steps, and at most [#MAX_STEPS].
  public StepMeter(long most) {
    this.most = Math.clamp(most, 0, MAX_STEPS);
  }

  /// Does work whose scripts get almost no free time. It is for a first try, after which an honest
  /// script that was stopped runs again.
  public static <T> T hurried(Supplier<T> work) {
    return ScopedValue.where(HURRY, true).call(work::get);
  }

  /// How many bytes the instructions between two looks at the clock may go through.
  long unwatchedBytes() {
    return isHurried ? LuaHeap.LARGEST_BLOCK / 16 : LuaHeap.LARGEST_BLOCK;
  }

  /// The steps so far; or the same share of [#MAX_STEPS] as it has used of its time, if more.
  public long steps() {
    return Math.max(
        steps,
        spentNanos <= (isHurried ? HURRIED_NANOS : FREE_NANOS)
            ? 0
            : spentNanos / MAX_NANOS_PER_STEP);
  }

  /// Counts steps.
  ///
  /// @throws ScriptStopped if they are too many
  public void charge(long more) {
    steps += Math.clamp(more, 0, most + 1 - steps);
    if (steps > most) {
      throw new ScriptStopped("ERR The script passed its limit of " + most + " steps.");
    }
  }

  /// Counts steps in Lua's C code, and their time.
  void chargeTimed(long more) {
    charge(more);
    long slice = System.nanoTime() - sliceBegan;
    if (slice > SLICE_NANOS) {
      long now = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
      spentNanos += processorNanos < 0 ? SLICE_NANOS : Math.min(slice, now - processorNanos);
      processorNanos = now;
      sliceBegan = System.nanoTime();
      if (steps() > most) {
        throw new ScriptStopped("ERR The script passed its limit of processor time.");
      }
    }
  }

  /// Does work in Java, which counts its own steps, and is slow while its classes are loaded.
  <T> T untimed(Supplier<T> work) {
    long began = System.nanoTime();
    try {
      return work.get();
    } finally {
      sliceBegan += System.nanoTime() - began;
    }
  }
}
