package io.trefoil.redis;

import io.trefoil.lua.Sandbox;
import io.trefoil.lua.ScriptStopped;
import io.trefoil.lua.StepMeter;

/// Counts the work of one program, and stops the program when it has done too much.
///
/// A program runs on an event loop, which serves nobody else meanwhile. So it must be bounded, and
/// this is how:
/// 1. **Work is counted, not measured.** The unit is an estimated nanosecond. Commands [#charge]
///    for the bytes and entries that they touch, and a Lua script charges its steps to the same
///    budget through [#forScript]. The same program on the same data always has the same count. So
///    it ends alike on every node and in the simulator, however busy the machine is. Only a large
///    collection or a long script counts less if it is still decoded or compiled from an earlier
///    run.
/// 2. **A deadline catches what counting cannot see.** Lua reports how many instructions it ran,
///    but not what they cost, and one instruction may compare two strings of a megabyte. If a
///    script uses [Sandbox#MAX_PROCESSOR_TIME], the sandbox charges it all the steps it has left.
/// 3. **The count decides where a program runs.** Every program first gets a small budget, which is
///    enough for most. If it needs more, its result is discarded and it runs again with
///    [#MAX_WORK]: at the proposer in the first-come `SlowLane`, which leaves two thirds of the
///    loop's time to other work, or, if it is a plain read, on the worker of `Computations`.
///
/// Not thread-safe. docs/internals/redis.md has the alternatives.
public final class WorkBudget {

  /// The largest budget: about 100 ms.
  public static final long MAX_WORK = 100_000_000;

  /// What one step of a script costs.
  private static final long WORK_PER_STEP = 30;

  /// One script may use this many steps, which is 30 % of the largest budget. Steps also pay for
  /// the values that a script copies to Java's heap, so a higher limit needs a larger heap.
  private static final long MAX_SCRIPT_STEPS = 1_000_000;

  /// A decoded element takes about 120 bytes, far more than a stored one.
  private static final int MAX_ELEMENTS = 150_000;

  private final long limit;
  private long used;
  private long decodedElements;

  /// A budget of `limit` estimated nanoseconds, or of [#MAX_WORK] if that is less.
  public WorkBudget(long limit) {
    this.limit = Math.min(limit, MAX_WORK);
  }

  /// The work so far. It is above the limit if the program was stopped.
  public long used() {
    return used;
  }

  /// How much more work is allowed; negative if the limit was exceeded.
  public long left() {
    return limit - used;
  }

  /// Counts work that a command is about to do.
  ///
  /// @throws CommandException if the limit is exceeded. The command may be half done then, so the
  ///   caller must discard the result of the whole program
  void charge(long work) {
    add(work);
    if (used > limit) {
      throw new CommandException("ERR too much work at once");
    }
  }

  /// Counts work that has been done already, without checking the limit.
  void add(long work) {
    used += work;
  }

  /// A meter for a script that starts now. The commands that the script calls use up its share too.
  ///
  /// The meter never counts more than one step beyond that share. So a script that asks for a
  /// billion steps at once fails alone, and the other commands of its transaction still run.
  public StepMeter forScript() {
    long end = Math.min(limit, used + MAX_SCRIPT_STEPS * WORK_PER_STEP);
    return steps -> {
      long stepsLeft = Math.max(0, end - used) / WORK_PER_STEP;
      add(WORK_PER_STEP * Math.clamp(steps, 0, stepsLeft + 1));
      if (used > end) {
        throw new ScriptStopped(
            "ERR The script passed its limit of %s steps or %s ms of processor time."
                .formatted(MAX_SCRIPT_STEPS, Sandbox.MAX_PROCESSOR_TIME.toMillis()));
      }
    };
  }

  /// Counts the elements of a collection that is being decoded. The first collection may have any
  /// number.
  ///
  /// @throws CommandException if several collections have too many together
  void decode(int elements) {
    if (decodedElements > 0 && decodedElements + elements > MAX_ELEMENTS) {
      charge(left() + 1); // The whole program fails then, not only this command.
    }
    decodedElements += elements;
  }
}
