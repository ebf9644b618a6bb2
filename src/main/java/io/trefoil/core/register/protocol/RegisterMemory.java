package io.trefoil.core.register.protocol;

import io.trefoil.core.memory.MemoryPool;

/// The memory of the register machine.
///
/// @param pool the node's pool
/// @param cachedRegisters the maximum number of cached registers, beside those being written
/// @param pendingKeys the maximum number of pending keys that are tracked, if the pool allows that
///   many
public record RegisterMemory(MemoryPool pool, int cachedRegisters, int pendingKeys) {

  /// Enough for the busy keys, and so few that other registers are evicted while they are still in
  /// the garbage collector's young generation. Those are served from the storage engine's cache,
  /// where they take less room and cause no garbage collection.
  private static final int CACHED = 256;

  /// The default numbers.
  public static RegisterMemory of(MemoryPool pool) {
    return new RegisterMemory(pool, CACHED, Integer.MAX_VALUE);
  }

  /// These limits with another maximum number of cached registers.
  public RegisterMemory withCachedRegisters(int most) {
    return new RegisterMemory(pool, most, pendingKeys);
  }

  /// These limits with another maximum number of pending keys.
  public RegisterMemory withPendingKeys(int most) {
    return new RegisterMemory(pool, cachedRegisters, most);
  }
}
