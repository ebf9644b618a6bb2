package io.trefoil.transport.stream;

import io.trefoil.core.model.Allowance;

/// The memory for the queues of all outgoing streams. Urgent messages have their own, so that data
/// cannot take it.
public record SendBudgets(Allowance urgent, Allowance data) {

  /// Two budgets of this size each.
  public static SendBudgets of(long bytes) {
    return new SendBudgets(new Allowance(bytes), new Allowance(bytes));
  }
}
