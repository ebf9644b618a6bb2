package io.trefoil.core.register.protocol;

/// The memory limits of the register machine.
///
/// @param bytes the approximate memory for what the replica remembers: half for cached registers, a
///   third for pending keys, and a sixth for tombstones that await removal.
/// @param writeBytes the approximate memory for writes under way: a third each for the batches that
///   wait at the proposer, for the values of its rounds, and for what waits for the disk
/// @param cachedRegisters the maximum number of cached registers, beside those being written
/// @param pendingKeys the maximum number of pending keys that are tracked, if `bytes` allows that
///   many
public record RegisterMemory(long bytes, long writeBytes, int cachedRegisters, int pendingKeys) {

  /// Enough for the busy keys, and so few that other registers are evicted while they are still in
  /// the garbage collector's young generation. Those are served from the storage engine's cache,
  /// where they take less room and cause no garbage collection (decision 0075).
  private static final int CACHED = 256;

  /// The limits of a node in the simulator.
  public static final RegisterMemory DEFAULT = of(128L << 20, 192L << 20);

  /// The limits for these sizes, with the default number of cached registers.
  public static RegisterMemory of(long bytes, long writeBytes) {
    return new RegisterMemory(bytes, writeBytes, CACHED, Integer.MAX_VALUE);
  }

  /// These limits with another maximum number of cached registers.
  public RegisterMemory withCachedRegisters(int most) {
    return new RegisterMemory(bytes, writeBytes, most, pendingKeys);
  }

  /// These limits with another maximum number of pending keys.
  public RegisterMemory withPendingKeys(int most) {
    return new RegisterMemory(bytes, writeBytes, cachedRegisters, most);
  }
}
