package io.trefoil.core.register.transaction;

import io.trefoil.core.memory.Allowance;
import io.trefoil.core.model.Value;

/// The memory for the values that all transactions of a node fetch. Admission cannot provide for
/// it: a transaction finds further keys while it runs, and gives up its slots while it waits.
///
/// The size of a value is unknown until it has arrived. So each transaction may fetch one key at a
/// time, and needs room for the largest value for each further one. Nothing ever waits for this
/// budget, because the waiter might hold a lock that the others need.
///
/// The requests of a running [Attempt] count here too. The attempt refers to them until its last
/// step has ended, which may be seconds after their clients have timed out and sent the next ones.
final class FetchBudget {
  private final Allowance memory;

  FetchBudget(Allowance memory) {
    this.memory = memory;
  }

  /// Reserves room for one value of unknown size, and tells whether there was any.
  boolean reserve() {
    return memory.tryTake(Value.MAX_BYTES);
  }

  void unreserve() {
    memory.giveBack(Value.MAX_BYTES);
  }

  /// Whether a transaction whose request has this size may begin.
  boolean admits(long bytes) {
    return bytes <= Hold.SMALL_BYTES || bytes <= memory.room();
  }

  /// Counts requests that are already in memory, even beyond the limit. Negative bytes give back.
  void count(long bytes) {
    memory.take(bytes);
  }

  /// The values that one reader or attempt keeps.
  final class Hold {
    /// So much is always granted, so that large transactions cannot make small ones fail.
    private static final int SMALL_BYTES = 16 << 10;

    private long bytes;

    /// Changes the size. If that returns false, nothing has changed, and the holder must give up.
    boolean resize(long wanted) {
      boolean fits = wanted <= Math.max(bytes, SMALL_BYTES) || wanted - bytes <= memory.room();
      if (fits) {
        memory.take(wanted - bytes);
        bytes = wanted;
      }
      return fits;
    }
  }
}
