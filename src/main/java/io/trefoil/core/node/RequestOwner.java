package io.trefoil.core.node;

/// The machine that a disk request id belongs to. The lowest bits of the node's request id contain
/// it.
enum RequestOwner {
  /// The map machine's.
  MAP,
  /// The registers'.
  REGISTER,
  /// Stabilization's.
  STABILIZATION,
  /// The listings'.
  LISTING;

  private static final int BITS = 2;

  /// The node's request id for a machine's.
  long outer(long requestId) {
    return requestId << BITS | ordinal();
  }

  /// The machine's request id for a node's.
  static long inner(long requestId) {
    return requestId >>> BITS;
  }

  /// The machine that a node's request id belongs to.
  static RequestOwner of(long requestId) {
    return values()[(int) requestId & (1 << BITS) - 1];
  }
}
