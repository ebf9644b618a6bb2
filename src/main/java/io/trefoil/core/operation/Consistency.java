package io.trefoil.core.operation;

/// The guarantee for a read.
public enum Consistency {
  /// The read sees every change that was acknowledged before it began, as if all operations on the
  /// key ran one after another. This is the default.
  LINEARIZABLE,
  /// The read returns the value of the nearest replica, which may be stale. If that replica has no
  /// value, the read continues as a linearizable one.
  ONE
}
