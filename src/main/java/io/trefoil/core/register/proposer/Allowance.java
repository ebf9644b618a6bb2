package io.trefoil.core.register.proposer;

/// Counts bytes against a limit. The last one to take some may exceed it.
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
