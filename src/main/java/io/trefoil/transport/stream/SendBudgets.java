package io.trefoil.transport.stream;

/// The memory for the queues of all outgoing streams. Urgent messages have their own, so that data
/// cannot take it.
public record SendBudgets(MemoryBudget urgent, MemoryBudget data) {

  /// Two budgets of this size each.
  public static SendBudgets of(long bytes) {
    return new SendBudgets(new MemoryBudget(bytes), new MemoryBudget(bytes));
  }
}
