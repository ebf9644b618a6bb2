package io.trefoil.service;

import io.trefoil.service.problem.ProblemException;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;

/// A limited resource that all clients of a node share, such as bytes of memory or open watches
/// (decision 0058). Thread-safe.
///
/// A request or connection takes its part as a [Hold], and closes the hold when it is done. There
/// are two limits: all holds together must fit the *capacity*, and the holds of one client must fit
/// that client's *share*. So a single client cannot use up the resource. A budget never blocks: a
/// request that does not fit is refused with an `overloaded` [ProblemException].
///
/// ## Eviction
///
/// Some memory is held only because a client is slow, such as half of an upload or an answer that
/// the client does not read. If such holds could stay, a few stalled clients would get all others
/// refused. So their owner marks them as [evictable][Hold#evictable], with an action that cuts the
/// client off. Before a request is refused, the budget tries to make room:
/// 1. If the requesting client would exceed its share, only its own holds are evicted.
/// 2. If the capacity would be exceeded, the client that holds most loses its oldest evictable
///    hold, until the request fits.
///
/// A hold that has been evictable for less than a second is *young*: its client may well be making
/// progress. A young hold is evicted only if its client holds more than the requesting client
/// would. Otherwise, equal clients under load would keep cutting each other off.
public final class Budget {

  /// How long a hold counts as young after it became evictable.
  private static final long EVICTION_DELAY_NANOS = Duration.ofSeconds(1).toNanos();

  private final String unit;
  private final long capacity;

  /// Computes the share of one client from the amount that all other clients hold.
  private final LongUnaryOperator share;

  private final LongSupplier clock;
  private final Refusals refusals;

  /// The clients that hold something.
  private final Map<String, Account> accounts = new HashMap<>();

  private long used;

  private static final class Account {
    private long held;

    /// The client's evictable holds that are not empty, oldest first.
    private final SequencedSet<Hold> evictable = new LinkedHashSet<>();
  }

  private Budget(
      String name, String unit, long capacity, LongUnaryOperator share, LongSupplier clock) {
    this.unit = unit;
    this.capacity = capacity;
    this.share = share;
    this.clock = clock;
    this.refusals = new Refusals(name);
  }

  /// A budget for a number of things that are never evicted, such as connections. A client's share
  /// is half of what the other clients leave free. As the budget fills up, the client that holds
  /// most is therefore refused first (Choudhury and Hahne, dynamic thresholds, 1998).
  ///
  /// @param name names the things in error messages and metrics, such as `watches`
  /// @param most the capacity
  public static Budget ofCount(String name, int most) {
    return new Budget(name, name, most, others -> (most - others) / 2, System::nanoTime);
  }

  /// A budget for memory. A client's share is three quarters of it. Equal shares would leave most
  /// of the memory unused on the many nodes that have only one client.
  ///
  /// @param clock monotonic time in nanoseconds
  public static Budget ofBytes(String name, long bytes, LongSupplier clock) {
    return new Budget(name, "bytes of " + name, bytes, _ -> bytes - bytes / 4, clock);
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

  /// Counts memory that is already in use, such as an answer that has been written. It is too late
  /// to refuse it, so the new hold may exceed share and capacity. It is evictable from the start.
  ///
  /// Older holds are evicted first, by the usual rules. If all of them were young, the memory could
  /// still grow without limit. So above one and a half times the capacity, young holds are evicted
  /// too (`BudgetTest.whatCannotBeRefusedIsBoundedToo`).
  ///
  /// @param evict as in [Hold#evictable]
  public synchronized Hold force(String client, long amount, Runnable evict) {
    makeRoom(client, 0, shareOf(client));
    boolean canEvict = true;
    while (canEvict && used > capacity + capacity / 2) {
      canEvict = evictLargest(accounts.values(), 0);
    }
    Hold hold = open(client);
    hold.set(amount);
    hold.evictable(evict);
    return hold;
  }

  /// How much all clients hold.
  public synchronized long used() {
    return used;
  }

  long capacity() {
    return capacity;
  }

  private long shareOf(String client) {
    return share.applyAsLong(used - heldBy(client));
  }

  private long heldBy(String client) {
    Account account = accounts.get(client);
    return account == null ? 0 : account.held;
  }

  /// Evicts holds until `amount` more fits both `allowed`, the limit of this client, and the
  /// capacity. Returns false if that is not possible; what was evicted on the way stays evicted.
  private boolean makeRoom(String client, long amount, long allowed) {
    while (heldBy(client) + amount > allowed) {
      Account own = accounts.get(client);
      if (own == null || !evictLargest(List.of(own), Long.MAX_VALUE)) {
        return false;
      }
    }
    while (used + amount > capacity) {
      if (!evictLargest(accounts.values(), heldBy(client) + amount)) {
        return false;
      }
    }
    return true;
  }

  /// Evicts the oldest evictable hold of the candidate that holds most. Returns false if no
  /// candidate has a hold that may be evicted.
  ///
  /// @param spared a client that holds no more than this amount keeps its young holds
  private boolean evictLargest(Collection<Account> candidates, long spared) {
    long now = clock.getAsLong();
    Optional<Hold> oldest =
        candidates.stream()
            .filter(each -> !each.evictable.isEmpty())
            .filter(
                each ->
                    each.held > spared
                        || now - each.evictable.getFirst().sinceNanos > EVICTION_DELAY_NANOS)
            .max(Comparator.comparingLong(each -> each.held))
            .map(largest -> largest.evictable.getFirst());
    oldest.ifPresent(
        hold -> {
          hold.close();
          refusals.count(hold.client);
          hold.evict.run();
        });
    return oldest.isPresent();
  }

  /// The part of the budget that one request or connection holds. It must be closed.
  public final class Hold implements AutoCloseable {
    private final String client;
    private long size;
    private boolean isClosed;
    private long sinceNanos;

    /// Null while it cannot be evicted.
    private Runnable evict;

    private Hold(String client) {
      this.client = client;
    }

    /// Takes `amount` more, or gives some back if `amount` is negative.
    ///
    /// @throws ProblemException if there is no room, or if the hold was closed or evicted; nothing
    ///   is taken then
    public void grow(long amount) {
      if (!tryGrow(amount)) {
        throw refuse();
      }
    }

    /// Like [#grow], but returns false instead of throwing. If the client holds nothing else, this
    /// hold may grow beyond the share, up to the capacity. Otherwise a node with little memory
    /// would refuse a large request even when idle.
    boolean tryGrow(long amount) {
      synchronized (Budget.this) {
        long allowed = heldBy(client) == size ? capacity : shareOf(client);
        // Check isClosed again, because making room can evict this very hold.
        boolean fits = !isClosed && (amount <= 0 || makeRoom(client, amount, allowed)) && !isClosed;
        if (fits) {
          set(size + amount);
        }
        return fits;
      }
    }

    /// How much more its client can take without evicting anything.
    long room() {
      synchronized (Budget.this) {
        return Math.max(0, Math.min(capacity - used, shareOf(client) - heldBy(client)));
      }
    }

    /// Counts a refusal in the metrics, and returns the exception to throw.
    ProblemException refuse() {
      refusals.count(client);
      synchronized (Budget.this) {
        return ProblemException.overloaded(
            "This client has %d %s at this node, and may have %d. All clients have %d of %d."
                .formatted(heldBy(client), unit, shareOf(client), used, capacity));
      }
    }

    /// Marks the hold as evictable, because from now on it only waits for its client to send or
    /// read.
    ///
    /// @param action cuts the client off after an eviction, which frees the memory. It runs on any
    ///   thread, under the budget's lock, so it must only hand the work to an event loop
    public void evictable(Runnable action) {
      synchronized (Budget.this) {
        evict = action;
        sinceNanos = clock.getAsLong();
        set(size);
      }
    }

    /// Undoes [#evictable]: the client has done its part, and the node now works with the memory.
    ///
    /// @return false if the hold has already been evicted or closed
    public boolean pin() {
      synchronized (Budget.this) {
        evict = null;
        set(size);
        return !isClosed;
      }
    }

    private void set(long wanted) {
      Account account = accounts.computeIfAbsent(client, _ -> new Account());
      account.held += wanted - size;
      used += wanted - size;
      size = wanted;
      if (evict != null && size > 0) {
        account.evictable.add(this);
      } else {
        account.evictable.remove(this);
      }
      if (account.held == 0) {
        accounts.remove(client);
      }
    }

    /// Gives back the whole amount. The hold cannot grow again. Closing it twice does no harm.
    @Override
    public void close() {
      synchronized (Budget.this) {
        isClosed = true;
        set(0);
      }
    }
  }
}
