package io.trefoil.core.model;

import java.util.function.Supplier;

/// Assertions on the code's own invariants, which are always enabled. A node that finds itself in
/// an impossible state must stop instead of guessing. The host then ends the event loop, the
/// liveness probe fails, and the process is restarted.
///
/// Assert only what this node's own code guarantees. What a client, a packet or the disk can get
/// wrong must be refused where it enters, or it could stop the node.
public final class Check {

  private Check() {}

  /// Asserts an invariant.
  ///
  /// @param rule describes the invariant. It is evaluated only if the invariant is broken
  /// @throws Broken if `holds` is false
  public static void that(boolean holds, Supplier<String> rule) {
    if (!holds) {
      throw new Broken(rule.get());
    }
  }

  /// Asserts an invariant.
  ///
  /// @param rule describes the invariant
  /// @throws Broken if `holds` is false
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
