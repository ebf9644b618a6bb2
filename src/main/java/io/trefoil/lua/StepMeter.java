package io.trefoil.lua;

/// Receives the work of one script, in steps. A step is one Lua instruction, or other work that
/// takes about as long. The same script on the same data always takes the same number of steps.
///
/// The caller of the [Sandbox] supplies the meter and so sets the limit; see `WorkBudget`.
@FunctionalInterface
public interface StepMeter {

  /// Counts steps. A negative number counts as 0, and `Long.MAX_VALUE` exceeds every limit.
  ///
  /// @throws ScriptStopped if the script has exceeded its limit, with this call or an earlier one
  void charge(long steps);
}
