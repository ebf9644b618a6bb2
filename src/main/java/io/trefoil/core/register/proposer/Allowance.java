package io.trefoil.core.register.proposer;

/// Counts bytes of memory against a limit. Callers check [#isUsedUp] before they start work, and
/// take what the work needs afterwards. So the last piece of work may exceed the limit, and a value
/// that is larger than the whole allowance can still be written.
final class Allowance {

  private long freeBytes;

  Allowance(long bytes) {
    this.freeBytes = bytes;
  }

  boolean isUsedUp() {
    return freeBytes < 0;
  }

  void take(long bytes) {
    freeBytes -= bytes;
  }

  void giveBack(long bytes) {
    freeBytes += bytes;
  }
}
