package io.trefoil.core.memory;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;

/// The part of a node's heap that clients can make it fill, with whatever requests and through
/// whatever node. Thread-safe.
///
/// Each [MemoryUse] draws on the pool through an [Allowance]. Its guarantee is set aside, and it
/// *borrows* what it needs beyond that from the rest. So the ceilings may add up to more than the
/// heap, while what is in use cannot. Small work stays within its guarantee, and touches nothing
/// that threads share.
public final class MemoryPool {

  /// What an idle node needs of its heap, with its map and its small caches of a fixed size.
  private static final long NODE_BYTES = 32 << 20;

  private final long heap;
  private final long capacity;
  private final Map<MemoryUse, Allowance> opened = new EnumMap<>(MemoryUse.class);

  /// What can still be borrowed.
  private long free;

  /// @param heap the bytes to which the sizes of the uses refer
  /// @param capacity the bytes of all uses together
  public MemoryPool(long heap, long capacity) {
    this.heap = heap;
    this.capacity = capacity;
    this.free = capacity - Arrays.stream(MemoryUse.values()).mapToLong(this::guarantee).sum();
  }

  /// The pool of a heap. It leaves room for the node itself, and for garbage.
  public static MemoryPool within(long heap) {
    return new MemoryPool(heap, (heap - NODE_BYTES) / 16 * 15);
  }

  /// The allowance of a use. A node opens each once.
  public synchronized Allowance open(MemoryUse use) {
    var allowance = new Allowance(this, guarantee(use), ceiling(use), bytes(use.headroom));
    opened.put(use, allowance);
    return allowance;
  }

  /// The bytes of all uses together.
  public long capacity() {
    return capacity;
  }

  /// The most bytes that a use gets.
  public long ceiling(MemoryUse use) {
    return bytes(use.ceiling);
  }

  /// The bytes that a use has taken; they may be a moment old.
  public synchronized long used(MemoryUse use) {
    Allowance allowance = opened.get(use);
    return allowance == null ? 0 : allowance.used();
  }

  synchronized long free() {
    return free;
  }

  /// Lends bytes if `headroom` stays free, and tells whether it does.
  synchronized boolean tryLend(long bytes, long headroom) {
    boolean fits = free - bytes >= headroom;
    free -= fits ? bytes : 0;
    return fits;
  }

  /// Lends bytes in any case. A negative number returns them.
  synchronized void lend(long bytes) {
    free -= bytes;
  }

  private long guarantee(MemoryUse use) {
    return bytes(use.guarantee);
  }

  private long bytes(int parts) {
    return heap * parts / MemoryUse.PARTS;
  }
}
