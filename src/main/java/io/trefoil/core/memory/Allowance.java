package io.trefoil.core.memory;

import io.trefoil.core.model.Check;

/// The bytes that one [MemoryUse] has taken from its [MemoryPool]. Not thread-safe.
///
/// Work whose size is known uses [#tryTake]. Other work checks [#isUsedUp] before it starts, and
/// [takes][#take] what it needs afterwards. The last piece of such work may exceed the ceiling, and
/// reach into the headroom. So a value that is larger than the whole allowance can still be
/// written.
public final class Allowance {

  private final MemoryPool pool;
  private final long guarantee;
  private final long ceiling;
  private final long headroom;
  private long used;

  Allowance(MemoryPool pool, long guarantee, long ceiling, long headroom) {
    this.pool = pool;
    this.guarantee = guarantee;
    this.ceiling = ceiling;
    this.headroom = headroom;
  }

  /// An allowance with a ceiling, and an endless pool of its own.
  public Allowance(long ceiling) {
    this(new MemoryPool(0, Long.MAX_VALUE), 0, ceiling, 0);
  }

  public long used() {
    return used;
  }

  public long ceiling() {
    return ceiling;
  }

  /// How much more could be taken now.
  public long room() {
    long available = Math.max(0, guarantee - used) + Math.max(0, pool.free() - headroom);
    return Math.max(0, Math.min(ceiling - used, available));
  }

  public boolean isUsedUp() {
    return used > ceiling || used > guarantee && pool.free() < headroom;
  }

  public boolean isUnused() {
    return used == 0;
  }

  /// Takes this many bytes if they are left, and tells whether they were.
  public boolean tryTake(long bytes) {
    return bytes <= ceiling - used && tryOverdraw(bytes);
  }

  /// Like [#tryTake], but only the pool is the limit, and not the ceiling.
  public boolean tryOverdraw(long bytes) {
    long loan = loanFor(bytes);
    boolean fits = loan == 0 || pool.tryLend(loan, headroom);
    used += fits ? bytes : 0;
    return fits;
  }

  /// Sets the amount to `bytes` if that is less, or if the difference is left.
  ///
  /// @return false if nothing has changed
  public boolean resize(long bytes) {
    if (bytes > used) {
      return tryTake(bytes - used);
    }
    giveBack(used - bytes);
    return true;
  }

  /// Takes this many bytes, even beyond the limits. A negative number gives back.
  public void take(long bytes) {
    Check.that(used + bytes >= 0, "no more memory is given back than was taken");
    long loan = loanFor(bytes);
    if (loan != 0) {
      pool.lend(loan);
    }
    used += bytes;
  }

  public void giveBack(long bytes) {
    take(-bytes);
  }

  private long loanFor(long bytes) {
    return Math.max(guarantee, used + bytes) - Math.max(guarantee, used);
  }
}
