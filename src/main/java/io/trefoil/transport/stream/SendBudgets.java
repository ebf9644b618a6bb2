package io.trefoil.transport.stream;

import io.trefoil.core.memory.Allowance;
import io.trefoil.core.memory.MemoryPool;
import io.trefoil.core.memory.MemoryUse;

/// The memory for the queues of all outgoing streams. Urgent messages have their own, so that data
/// cannot take it.
public record SendBudgets(Allowance urgent, Allowance data) {

  /// The two allowances of a pool.
  public static SendBudgets of(MemoryPool pool) {
    return new SendBudgets(
        pool.open(MemoryUse.OUTGOING_URGENT), pool.open(MemoryUse.OUTGOING_DATA));
  }
}
