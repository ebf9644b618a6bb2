package io.trefoil.core.register.protocol;

import io.trefoil.core.operation.Operation;

/// How many operations of its clients a node works on at once.
///
/// @param minSlots the lower bound of the adaptive limit, at which a node also starts. A small
///   operation takes one slot
/// @param maxSlots the upper bound. A higher one makes batches of messages and writes larger, but
///   takes more memory and makes each operation slower
/// @param maxOpen the most operations that may have begun and have no answer, including those that
///   have given up their slots. Further ones are refused as overloaded
public record AdmissionSettings(int minSlots, int maxSlots, int maxOpen) {

  /// About the settings of a node with the default memory.
  public static final AdmissionSettings DEFAULT = adaptive(176 << 20, 10_000);

  private static final int MIN_SLOTS = 4;
  private static final int MAX_SLOTS = 256;

  /// The size of a value is unknown until it has been read, so there must be memory for the largest
  /// value in every slot.
  private static final int HEAP_PER_SLOT = 2 << 20;

  /// A limit that adapts to the speed of the cluster.
  ///
  /// @param heapBytes the size of the node's heap
  public static AdmissionSettings adaptive(long heapBytes, int maxOpen) {
    int maxSlots = Math.clamp(heapBytes / HEAP_PER_SLOT, MIN_SLOTS, MAX_SLOTS);
    return new AdmissionSettings(MIN_SLOTS, maxSlots, maxOpen);
  }

  /// A limit that does not adapt.
  public static AdmissionSettings fixed(int slots, int maxOpen) {
    return new AdmissionSettings(slots, slots, maxOpen);
  }

  /// The memory for the values that transactions fetch, in bytes: a quarter of that of the slots,
  /// but enough for the largest transaction.
  public long transactionBytes() {
    return Math.max(
        2L * Operation.Transaction.MAX_READ_BYTES,
        (long) Math.min(maxSlots, MAX_SLOTS) * HEAP_PER_SLOT / 4);
  }
}
