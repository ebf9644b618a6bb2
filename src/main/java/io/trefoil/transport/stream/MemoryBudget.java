package io.trefoil.transport.stream;

/// The memory that several queues of one event loop share.
public final class MemoryBudget {

  private final long mostBytes;
  private long usedBytes;

  public MemoryBudget(long mostBytes) {
    this.mostBytes = mostBytes;
  }

  /// Takes some memory.
  ///
  /// @return false if there is not so much left; then nothing is taken
  public boolean take(long bytes) {
    boolean isLeft = bytes <= mostBytes - usedBytes;
    usedBytes += isLeft ? bytes : 0;
    return isLeft;
  }

  /// Gives back what was taken.
  public void release(long bytes) {
    usedBytes -= bytes;
  }
}
