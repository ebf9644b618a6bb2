package io.trefoil.service;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.trefoil.core.memory.Allowance;
import io.trefoil.core.model.Check;
import io.trefoil.service.problem.ProblemException;
import java.util.HashMap;
import java.util.Map;

/// A limited resource that all clients of a node share, such as bytes of memory or open watches
/// (docs/internals/overload.md). Thread-safe.
///
/// A request or connection takes its part as a [Hold], and closes the hold when it is done. There
/// are two limits: one for all holds together, and a lower one for the holds of one client, its
/// *share*. So a single client cannot use up the resource. A budget only refuses: it never blocks,
/// and never takes anything back. Whoever holds memory while it waits for a client must therefore
/// set a timeout.
///
/// Shares alone do not protect other clients, because one client's shares of all budgets add up to
/// more than the memory pool lends. So the budgets of memory have a common *reserve*. It serves a
/// small hold that would be refused, unless its client has most of what the budget has given out.
public final class Budget {

  /// What memory is taken for, and how many eighths of a budget one client and all clients may fill
  /// for that purpose. Each purpose leaves room for those below it. So a heavy client cannot get a
  /// light client refused, even if both have the same token.
  private enum Purpose {
    /// Commands that are read long before their turn, and could also wait in their socket.
    AHEAD(3, 5),
    /// Values that a batch or listing is about to read.
    RESERVED(3, 7),
    /// A request or answer that can still be refused cleanly.
    LARGE(4, 7),
    /// Memory that is already in use. Refusing it means cutting the client off.
    IN_USE(5, 8),
    /// A hold of at most [ClientMemory#SMALL_BYTES].
    SMALL(6, 8);

    private final int ofClient;
    private final int ofAll;

    Purpose(int ofClient, int ofAll) {
      this.ofClient = ofClient;
      this.ofAll = ofAll;
    }
  }

  /// What is counted, for error messages.
  private final String unit;

  private final boolean hasPurposes;
  private final Refusals refusals;

  /// Null if there is none.
  private final Budget reserve;

  /// How much each client holds, if it holds anything.
  @GuardedBy("this")
  private final Map<String, Long> held = new HashMap<>();

  @GuardedBy("this")
  private final Allowance allowance;

  private Budget(String name, String unit, Allowance allowance, boolean hasPurposes) {
    this(unit, allowance, hasPurposes, new Refusals(name), null);
  }

  private Budget(
      String unit, Allowance allowance, boolean hasPurposes, Refusals refusals, Budget reserve) {
    this.reserve = reserve;
    this.unit = unit;
    this.allowance = allowance;
    this.hasPurposes = hasPurposes;
    this.refusals = refusals;
  }

  /// A budget for a number of things, such as connections. A client's share is half of what the
  /// other clients leave free. As the budget fills up, the client that holds most is therefore
  /// refused first (Choudhury and Hahne, dynamic thresholds, 1998).
  ///
  /// @param name names the things in error messages and metrics, such as `watches`
  /// @param most the capacity
  public static Budget ofCount(String name, int most) {
    return new Budget(name, name, new Allowance(most), false);
  }

  /// A budget for memory that is shared out like [a number of things][#ofCount]. The shares refer
  /// to its ceiling, so that they do not shrink while reads fill the pool.
  public static Budget ofEqualParts(String name, Allowance memory) {
    return new Budget(name, "bytes of " + name, memory, false);
  }

  /// A budget for memory. A client's share is half of it for large requests, and three quarters for
  /// small ones.
  ///
  /// @param name names the budget in error messages and metrics
  public static Budget ofBytes(String name, Allowance memory) {
    return new Budget(name, "bytes of " + name, memory, true);
  }

  /// A reserve for [#withReserve]. It is shared out like [a number of things][#ofCount], and its
  /// refusals count for the budget that has asked.
  static Budget ofReserve(Allowance memory) {
    return new Budget("", memory, false, null, null);
  }

  /// The same budget with a reserve. This one must not be used any more.
  synchronized Budget withReserve(Budget common) {
    return new Budget(unit, allowance, hasPurposes, refusals, common);
  }

  /// Opens an empty hold, which can [grow][Hold#grow] later.
  ///
  /// @param client as [Caller#client] or [ClientNetwork] names it
  public Hold open(String client) {
    return new Hold(client);
  }

  /// Opens a hold of the given amount, in the budget's unit.
  ///
  /// @throws ProblemException if there is no room
  public Hold take(String client, long amount) {
    Hold hold = open(client);
    hold.grow(amount);
    return hold;
  }

  /// How much all clients hold.
  public synchronized long used() {
    return allowance.used();
  }

  /// How much all clients may hold now. For memory, that shrinks while other uses fill the pool.
  public synchronized long capacity() {
    return allowance.used() + allowance.room();
  }

  /// Whether a client may hold more of what could also wait in its socket.
  public synchronized boolean hasRoomAhead(String client) {
    return room(client, Purpose.AHEAD, false) > 0;
  }

  /// @param isOnly whether the client has no other hold. Its only hold may exceed the share, or
  ///   else a node with small limits would refuse a large request even when idle
  @GuardedBy("this")
  private long room(String client, Purpose purpose, boolean isOnly) {
    long own = held.getOrDefault(client, 0L);
    long used = used();
    if (hasPurposes) {
      long capacity = capacity();
      long share = capacity * (purpose.ofClient + (isOnly ? 1 : 0)) / 8;
      return Math.min(share - own, capacity * purpose.ofAll / 8 - used);
    }
    long left = allowance.ceiling() - used;
    return isOnly ? left : (left + own) / 2 - own;
  }

  /// The part of the budget that one request or connection holds. It must be closed.
  public final class Hold implements AutoCloseable {
    private final String client;

    @GuardedBy("Budget.this")
    private long size;

    /// What it has of the reserve, beside its `size`; null unless it has needed that.
    @GuardedBy("Budget.this")
    private Hold spare;

    @GuardedBy("Budget.this")
    private long spareSize;

    @GuardedBy("Budget.this")
    private boolean isClosed;

    private Hold(String client) {
      this.client = client;
    }

    /// Takes `amount` more, or gives some back if `amount` is negative.
    ///
    /// @throws ProblemException if there is no room, or if the hold is closed; nothing is taken
    ///   then
    public void grow(long amount) {
      synchronized (Budget.this) {
        long wanted = size + spareSize + amount;
        if (!resize(wanted, amount, unlessSmall(wanted, Purpose.LARGE))) {
          throw refuse();
        }
      }
    }

    /// Sets the hold to memory that is already in use, such as an answer that has been written. The
    /// last bytes of room are enough for any amount, if the pool has it, so that an idle node can
    /// send every answer.
    ///
    /// @return false if there was no room at all. The hold is unchanged then, and the caller must
    ///   free the memory by cutting the client off
    public boolean count(long bytes) {
      synchronized (Budget.this) {
        boolean fits = resize(bytes, 1, unlessSmall(bytes, Purpose.IN_USE));
        if (!fits) {
          refusals.count(client);
        }
        return fits;
      }
    }

    /// Sets the hold to memory that may be needed soon. Returns false if there is no room, which
    /// does not count as a refusal.
    boolean reserve(long bytes) {
      synchronized (Budget.this) {
        return resize(bytes, bytes - size - spareSize, Purpose.RESERVED);
      }
    }

    /// How many more bytes its client can [reserve][#reserve].
    long reservable() {
      synchronized (Budget.this) {
        return Math.max(0, room(client, Purpose.RESERVED, false));
      }
    }

    /// Counts a refusal in the metrics, and returns the exception to throw.
    ProblemException refuse() {
      refusals.count(client);
      synchronized (Budget.this) {
        return ProblemException.overloaded(
            "This client has %d %s at this node, and gets no more now. All clients have %d of %d."
                .formatted(held.getOrDefault(client, 0L), unit, used(), capacity()));
      }
    }

    private static Purpose unlessSmall(long bytes, Purpose purpose) {
      return bytes <= ClientMemory.SMALL_BYTES ? Purpose.SMALL : purpose;
    }

    /// @param needed the room that is required to grow
    @GuardedBy("Budget.this")
    private boolean resize(long wanted, long needed, Purpose purpose) {
      boolean isOnly = held.getOrDefault(client, 0L) == size;
      if (isClosed) {
        return false;
      }
      if (wanted <= size) {
        allowance.giveBack(size - wanted);
      } else if (wanted <= size + spareSize) {
        return setSpare(wanted - size);
      } else if (needed + spareSize > room(client, purpose, isOnly)
          || !allowance.tryOverdraw(wanted - size)) {
        return purpose == Purpose.SMALL && mayUseReserve() && setSpare(wanted - size);
      }
      set(wanted);
      return spareSize == 0 || setSpare(0);
    }

    @GuardedBy("Budget.this")
    private boolean mayUseReserve() {
      return reserve != null && 2 * held.getOrDefault(client, 0L) <= used();
    }

    @GuardedBy("Budget.this")
    private boolean setSpare(long bytes) {
      spare = spare == null ? reserve.open(client) : spare;
      boolean fits = spare.reserve(bytes);
      spareSize = fits ? bytes : spareSize;
      return fits;
    }

    @GuardedBy("Budget.this")
    private void set(long wanted) {
      Check.that(wanted >= 0, "a hold gives back no more than it has taken");
      if (wanted != size) {
        held.merge(client, wanted - size, (own, more) -> own + more == 0 ? null : own + more);
        size = wanted;
      }
    }

    /// Gives back the whole amount. The hold cannot grow again. Closing it twice does no harm.
    @Override
    public void close() {
      synchronized (Budget.this) {
        resize(0, 0, Purpose.SMALL);
        isClosed = true;
      }
    }
  }
}
