package io.trefoil.transport.stream;

import io.trefoil.core.model.Check;

/// A limit in bytes that several send queues share. Not thread-safe: use it on one event loop.
public final class MemoryBudget {

  private final long mostBytes;
  private long usedBytes;

  public MemoryBudget(long mostBytes) {
    this.mostBytes = mostBytes;
  }

  /// Reserves this many bytes.
  ///
  /// @return false if fewer are left; nothing is reserved then
  public boolean take(long bytes) {
    boolean isLeft = bytes <= mostBytes - usedBytes;
    usedBytes += isLeft ? bytes : 0;
    return isLeft;
  }

  /// Gives back what was taken.
  public void release(long bytes) {
    Check.that(bytes <= usedBytes, "no more memory is given back than was taken");
    usedBytes -= bytes;
  }
}
