package io.trefoil.core.memory;

/// Pools in which only the ceilings are a limit.
public final class TestPools {

  private TestPools() {}

  /// With the ceilings of a heap.
  public static MemoryPool ofHeap(long heap) {
    return new MemoryPool(heap, Long.MAX_VALUE / 2);
  }

  /// With this ceiling for one use.
  public static MemoryPool with(MemoryUse use, long ceiling) {
    return ofHeap(Math.ceilDiv(ceiling * MemoryUse.PARTS, use.ceiling));
  }

  /// With ceilings that few tests reach.
  public static MemoryPool large() {
    return ofHeap(640 << 20);
  }

  /// That of a node with the default memory, in which nothing but the guarantees is left.
  public static MemoryPool exhausted() {
    return new MemoryPool(192 << 20, 0);
  }
}
