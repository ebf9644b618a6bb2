package io.trefoil.core.model;

/// Counts bytes of memory against a limit. Not thread-safe.
///
/// Work whose size is known uses [#tryTake]. Other work checks [#isUsedUp] before it starts, and
/// [takes][#take] what it needs afterwards. The last piece of such work may exceed the limit, so a
/// value that is larger than the whole allowance can still be written.
public final class Allowance {

  private final long maxBytes;
  private long usedBytes;

  public Allowance(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  public boolean isUsedUp() {
    return usedBytes > maxBytes;
  }

  public boolean isUnused() {
    return usedBytes == 0;
  }

  /// Takes this many bytes if they are left, and tells whether they were.
  public boolean tryTake(long bytes) {
    boolean isLeft = bytes <= maxBytes - usedBytes;
    usedBytes += isLeft ? bytes : 0;
    return isLeft;
  }

  /// Takes this many bytes, even beyond the limit.
  public void take(long bytes) {
    usedBytes += bytes;
  }

  public void giveBack(long bytes) {
    Check.that(bytes <= usedBytes, "no more memory is given back than was taken");
    usedBytes -= bytes;
  }
}
