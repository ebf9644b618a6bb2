package io.trefoil.core.register.proposer;

/// The last batches of one coordinator. They may arrive twice, and out of order.
final class ReplayWindow {
  private static final int SIZE = 64;

  private final long[] numbers = new long[SIZE];
  private int next;

  /// The highest number that has left the window.
  private long forgotten;

  /// Notes a number, and says whether it surely has not come before.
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
