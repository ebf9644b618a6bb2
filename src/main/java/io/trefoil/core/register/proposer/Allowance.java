package io.trefoil.core.register.proposer;

import io.trefoil.core.model.Check;

/// Counts bytes of memory against a limit. Callers check [#isUsedUp] before they start work, and
/// take what the work needs afterwards. So the last piece of work may exceed the limit, and a value
/// that is larger than the whole allowance can still be written.
final class Allowance {

  private final long maxBytes;
  private long usedBytes;

  Allowance(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  boolean isUsedUp() {
    return usedBytes > maxBytes;
  }

  boolean isUnused() {
    return usedBytes == 0;
  }

  void take(long bytes) {
    usedBytes += bytes;
  }

  void giveBack(long bytes) {
    Check.that(bytes <= usedBytes, "no more memory is given back than was taken");
    usedBytes -= bytes;
  }
}
