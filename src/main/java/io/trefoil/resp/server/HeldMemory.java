package io.trefoil.resp.server;

import io.trefoil.resp.Session;
import io.trefoil.service.Budget;
import io.trefoil.service.problem.ProblemException;

/// Counts one kind of a connection's memory in a budget, after it was taken. A small amount belongs
/// to the connection itself, so most commands touch no budget.
final class HeldMemory {

  private static final int SMALL = 8 << 10;

  private final Runnable evict;
  private Budget.Hold hold;
  private long counted;

  /// @param evict as in [Budget.Hold#evictable]
  HeldMemory(Runnable evict) {
    this.evict = evict;
  }

  /// Sets the amount. Each change shows that the connection moves, and makes its hold young again.
  void set(Budget budget, Session session, long bytes) {
    long wanted = bytes > SMALL ? bytes : 0;
    if (wanted != counted) {
      close();
      counted = wanted;
      hold = wanted == 0 ? null : budget.force(session.client(), wanted, evict);
    }
  }

  /// Whether the budget would give more. If not, it counts a refusal.
  boolean hasRoom() {
    try {
      if (hold != null) {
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
