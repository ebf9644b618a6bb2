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

/// A limited amount that clients share, such as bytes of memory or open watches. Thread-safe.
///
/// One client may hold only its share. When there is no room, holds that wait for their clients are
/// evicted, first those of the client that holds most. A hold younger than a second is evicted only
/// for a client that holds less. A client beyond its share evicts only its own holds. If that makes
/// no room, it is refused.
public final class Budget {

  private static final long EVICTION_DELAY_NANOS = Duration.ofSeconds(1).toNanos();

  private final String unit;
  private final long capacity;

  /// From what the other clients hold, to what one client may hold.
  private final LongUnaryOperator share;

  private final LongSupplier clock;
  private final Refusals refusals;

  /// The clients that hold something.
  private final Map<String, Account> accounts = new HashMap<>();

  private long used;

  private static final class Account {
    private long held;

    /// The oldest first.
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

  /// A number of things that cannot be evicted. One client may have half of what the others leave,
  /// so the one that holds most is refused first (Choudhury and Hahne, dynamic thresholds, 1998).
  ///
  /// @param name for explanations and metrics, such as `watches`
  public static Budget ofCount(String name, int most) {
    return new Budget(name, name, most, others -> (most - others) / 2, System::nanoTime);
  }

  /// Memory, of which one client may have three quarters: many nodes have only one client.
  ///
  /// @param clock monotonic time in nanoseconds
  public static Budget ofBytes(String name, long bytes, LongSupplier clock) {
    return new Budget(name, "bytes of " + name, bytes, _ -> bytes - bytes / 4, clock);
  }

  /// A hold of nothing yet.
  public Hold open(String client) {
    return new Hold(client);
  }

  /// A hold of an amount.
  ///
  /// @throws ProblemException if there is no room
  public Hold take(String client, long amount) {
    Hold hold = open(client);
    hold.grow(amount);
    return hold;
  }

  /// Counts memory that is in use already, and cannot be refused. Beyond one and a half times the
  /// capacity, even young holds are evicted.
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

  /// @param spared a client that holds no more than this keeps its young holds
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

  /// What one request or connection has of the budget. It must be closed.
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

    /// Takes more, or gives back a negative amount.
    ///
    /// @throws ProblemException if there is no room; nothing is taken then
    public void grow(long amount) {
      if (!tryGrow(amount)) {
        throw refuse();
      }
    }

    /// A client's only hold may exceed its share, so that a small node takes a large request.
    boolean tryGrow(long amount) {
      synchronized (Budget.this) {
        long allowed = heldBy(client) == size ? capacity : shareOf(client);
        // Making room can evict this hold.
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

    /// Counts a refusal, and explains it.
    ProblemException refuse() {
      refusals.count(client);
      synchronized (Budget.this) {
        return ProblemException.overloaded(
            "This client has %d %s at this node, and may have %d. All clients have %d of %d."
                .formatted(heldBy(client), unit, shareOf(client), used, capacity));
      }
    }

    /// The hold waits for its client from now on, so it may be evicted.
    ///
    /// @param action frees what was held. It runs on any thread under the budget's lock, so it must
    ///   only hand the work to an event loop
    public void evictable(Runnable action) {
      synchronized (Budget.this) {
        evict = action;
        sinceNanos = clock.getAsLong();
        set(size);
      }
    }

    /// The hold no longer waits for its client.
    ///
    /// @return false if it was evicted before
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

    /// Gives back everything, for good.
    @Override
    public void close() {
      synchronized (Budget.this) {
        isClosed = true;
        set(0);
      }
    }
  }
}
