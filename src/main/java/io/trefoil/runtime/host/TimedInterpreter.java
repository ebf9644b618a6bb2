package io.trefoil.runtime.host;

import io.trefoil.core.model.Record;
import io.trefoil.core.operation.Interpreter;
import io.trefoil.lua.StepMeter;
import io.trefoil.redis.program.ProgramInterpreter;
import java.util.Optional;
import java.util.function.LongSupplier;

/// Checks estimates of work against the processor's time. Otherwise a hostile program, whose few
/// steps are slow, would pass for a quick one and keep the node's loop. For one thread.
///
/// Honest programs outlast their estimates too, while Java loads and compiles their code. So there
/// is a credit for that, which grows back slowly.
final class TimedInterpreter implements Interpreter {

  private static final long MILLI = 1_000_000;
  private static final long MAX_CREDIT = 500 * MILLI;

  /// The credit grows by this part of the time that passes.
  private static final int CREDIT_DIVISOR = 50;

  /// Beyond the credit, a first try is stopped after this time. An estimate stands below it.
  private static final long QUICK_NANOS = MILLI;

  /// Any other run is stopped after this time.
  private static final long MAX_NANOS = 250 * MILLI;

  /// No more counts between two looks at the clock, such as when Lua is loaded.
  private static final long MAX_STEP = 100 * MILLI;

  private final Interpreter programs = new ProgramInterpreter(this::isOverdue);
  private final LongSupplier clock;
  private final LongSupplier processor;

  private long credit = MAX_CREDIT;
  private long began;
  private long lastLook;
  private long spent;
  private long allowed;

  /// @param clock monotonic time in nanoseconds
  /// @param processor the nanoseconds for which this thread has run
  TimedInterpreter(LongSupplier clock, LongSupplier processor) {
    this.clock = clock;
    this.processor = processor;
    this.began = clock.getAsLong();
  }

  @Override
  public Execution run(byte[] program, Optional<Record> current, long wallMillis, long mostWork) {
    boolean isFirstTry = mostWork < Long.MAX_VALUE;
    long now = clock.getAsLong();
    credit = Math.min(MAX_CREDIT, credit + (now - began) / CREDIT_DIVISOR);
    began = now;
    lastLook = processor.getAsLong();
    spent = 0;
    allowed = credit + (isFirstTry ? QUICK_NANOS : MAX_NANOS);
    Execution run =
        isFirstTry && credit < MAX_STEP
            ? StepMeter.hurried(() -> programs.run(program, current, wallMillis, mostWork))
            : programs.run(program, current, wallMillis, mostWork);
    long excess = spent() < QUICK_NANOS ? 0 : Math.max(0, spent - run.work());
    long forgiven = Math.min(excess, credit);
    credit -= forgiven;
    return new Execution(run.update(), run.work() + excess - forgiven);
  }

  private boolean isOverdue() {
    return spent() > allowed;
  }

  /// The processor's time costs a system call, so it is not read for a short run.
  private long spent() {
    if (clock.getAsLong() - began >= QUICK_NANOS) {
      long now = processor.getAsLong();
      spent += Math.min(now - lastLook, MAX_STEP);
      lastLook = now;
    }
    return spent;
  }
}
