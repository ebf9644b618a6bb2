package io.trefoil.service;

import io.trefoil.core.model.Value;

/// The size of a request, from which [Admission] computes how many slots it takes.
///
/// @param valueBytes the size of all values that it writes, or probably reads
record Demand(int operations, long valueBytes) {

  /// This many bytes of values take one more slot.
  private static final int OPERATION_BYTES = 64 << 10;

  /// The values of one request take at most this many slots, because the size of a batch of reads
  /// is only an estimate.
  private static final int MAX_FOR_VALUES = 128;

  boolean isLarge() {
    return valueBytes >= OPERATION_BYTES;
  }

  /// The number of slots that the request takes.
  int weight() {
    return operations + (int) Math.min(valueBytes / OPERATION_BYTES, MAX_FOR_VALUES);
  }

  long transferMillis() {
    return Value.transferMillis(valueBytes);
  }
}
