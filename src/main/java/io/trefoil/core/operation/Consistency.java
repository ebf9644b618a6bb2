package io.trefoil.core.operation;

/// The guarantee for a read.
public enum Consistency {
  /// The read sees every change that was acknowledged before it began, as if all operations on the
  /// key ran one after another. This is the default.
  LINEARIZABLE,
  /// The read returns the value of the nearest replica, which may be stale, but has taken effect.
  /// If that replica has no value, or does not know that its value was chosen, the read continues
  /// as a linearizable one.
  ONE,

  /// Like [#ONE], but the value may belong to a write that never takes effect. This is not offered
  /// to clients. It serves a reader that already knows which version was chosen.
  UNCOMMITTED
}
