package io.trefoil.core.operation;

/// The guarantee for a read.
public enum Consistency {
  /// As if all operations on the key ran one after another: the default.
  LINEARIZABLE,
  /// The value at the nearest replica, which may be stale. Only a quorum says that there is none.
  ONE
}
