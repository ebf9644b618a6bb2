package io.trefoil.core.register.protocol;

/// The memory limits of the register machine.
///
/// @param bytes the approximate memory for what the replica remembers: half for cached registers, a
///   third for pending keys, and a sixth for tombstones that await removal. The limits of the
///   proposer and of the requests that wait for the disk are derived from this number, and come on
///   top of it
/// @param cachedRegisters the maximum number of cached registers, however small they are
/// @param pendingKeys the maximum number of pending keys that are tracked, if `bytes` allows that
///   many
public record RegisterMemory(long bytes, int cachedRegisters, int pendingKeys) {

  /// Enough for the busy keys, and so few that other registers are evicted while they are still in
  /// the garbage collector's young generation. Those are served from the storage engine's cache,
  /// where they take less room and cause no garbage collection (decision 0075).
  private static final int CACHED = 256;

  /// The limits of a node in the simulator.
  public static final RegisterMemory DEFAULT = of(128L << 20);

  /// The limits for a number of bytes, with the default number of cached registers.
  public static RegisterMemory of(long bytes) {
    return new RegisterMemory(bytes, CACHED, Integer.MAX_VALUE);
  }

  /// These limits with another maximum number of cached registers.
  public RegisterMemory withCachedRegisters(int most) {
    return new RegisterMemory(bytes, most, pendingKeys);
  }

  /// These limits with another maximum number of pending keys.
  public RegisterMemory withPendingKeys(int most) {
    return new RegisterMemory(bytes, cachedRegisters, most);
  }
}
