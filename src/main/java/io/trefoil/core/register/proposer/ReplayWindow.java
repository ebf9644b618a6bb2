package io.trefoil.core.register.proposer;

/// Remembers the numbers of the last batches from one coordinator, to tell a first arrival from a
/// duplicate. Batches may arrive twice, and out of order.
final class ReplayWindow {
  private static final int SIZE = 64;

  private final long[] numbers = new long[SIZE];
  private int next;

  /// The highest number that has left the window.
  private long forgotten;

  /// Notes a number, and returns true if it certainly has not arrived before.
  boolean add(long number) {
    boolean isFirst = number > forgotten;
    for (long known : numbers) {
      isFirst &= known != number;
    }
    if (isFirst) {
      forgotten = Math.max(forgotten, numbers[next]);
      numbers[next] = number;
      next = (next + 1) % SIZE;
    }
    return isFirst;
  }
}
