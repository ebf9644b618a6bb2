package io.trefoil.service;

import io.trefoil.core.model.Value;

/// What one request asks of the node.
///
/// @param valueBytes the size of all values that it writes, or probably reads
record Demand(int operations, long valueBytes) {

  /// So many bytes of values count as one more operation.
  private static final int OPERATION_BYTES = 64 << 10;

  /// The values of one request count as at most this many operations, because the size of a batch
  /// of reads is only an estimate.
  private static final int MAX_FOR_VALUES = 128;

  boolean isLarge() {
    return valueBytes >= OPERATION_BYTES;
  }

  int weight() {
    return operations + (int) Math.min(valueBytes / OPERATION_BYTES, MAX_FOR_VALUES);
  }

  long transferMillis() {
    return Value.transferMillis(valueBytes);
  }
}
