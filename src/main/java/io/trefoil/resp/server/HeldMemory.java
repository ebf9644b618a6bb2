package io.trefoil.resp.server;

import io.trefoil.resp.Session;
import io.trefoil.service.Budget;
import io.trefoil.service.problem.ProblemException;

/// Counts one kind of a connection's memory in a budget, after it was taken. A small amount belongs
/// to the connection itself, so most commands touch no budget.
final class HeldMemory {

  private static final int SMALL = 1 << 10;

  private Budget budget;
  private String client;
  private Budget.Hold hold;
  private long counted;

  /// Sets the amount. Returns false if it has grown, and the budget has no room for it.
  ///
  /// @param current the session's budget, which changes when its client authenticates
  boolean set(Budget current, Session session, long bytes) {
    long wanted = bytes > SMALL ? bytes : 0;
    if (wanted == counted) {
      return true;
    }
    if (current != budget || !session.client().equals(client)) {
      close();
      budget = current;
      client = session.client();
      hold = budget.open(client);
    }
    counted = wanted;
    return hold.count(wanted);
  }

  /// Whether the budget would give more. If not, it counts a refusal.
  boolean hasRoom() {
    try {
      if (counted > 0) {
        hold.grow(1);
      }
      return true;
    } catch (ProblemException _) {
      return false;
    }
  }

  void close() {
    if (hold != null) {
      hold.close();
    }
  }
}
