package io.trefoil.core.machine;

import java.util.function.Supplier;

/// Checks of the code itself, always switched on. A node whose state is impossible must stop, not
/// guess. The host then stops the event loop, the liveness probe fails, and the process is
/// restarted.
public final class Check {

  private Check() {}

  /// Stops the machine if the rule does not hold.
  ///
  /// @param holds the rule
  /// @param rule what was expected, as a message; built only when it is broken
  public static void that(boolean holds, Supplier<String> rule) {
    if (!holds) {
      throw new Broken(rule.get());
    }
  }

  /// Stops the machine if the rule does not hold.
  public static void that(boolean holds, String rule) {
    if (!holds) {
      throw new Broken(rule);
    }
  }

  /// A failed check. Only the host catches it.
  public static final class Broken extends IllegalStateException {
    private static final long serialVersionUID = 1;

    Broken(String rule) {
      super(rule);
    }
  }
}
