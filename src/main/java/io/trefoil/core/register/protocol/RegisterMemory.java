package io.trefoil.core.register.protocol;

/// How much a node keeps in memory for its registers.
///
/// @param bytes about how much the replica may take for the registers that were used last, and for
///   what it remembers of the last writes
/// @param cachedRegisters how many of those registers it keeps at most, however small they are
/// @param pendingKeys how many pending keys it records at most
public record RegisterMemory(long bytes, int cachedRegisters, int pendingKeys) {

  /// Enough for busy keys, and so few that the others die young. Others come from the store's
  /// cache, where they take less room and cost the collector nothing (decision 0075).
  private static final int CACHED = 256;

  /// The memory of a node in the simulator.
  public static final RegisterMemory DEFAULT = of(128L << 20);

  /// So many bytes: a half for values, a third for pending keys, and a sixth for tombstones.
  public static RegisterMemory of(long bytes) {
    return new RegisterMemory(bytes, CACHED, Integer.MAX_VALUE);
  }

  /// The same with at most so many cached registers.
  public RegisterMemory withCachedRegisters(int most) {
    return new RegisterMemory(bytes, most, pendingKeys);
  }

  /// The same with at most so many pending keys.
  public RegisterMemory withPendingKeys(int most) {
    return new RegisterMemory(bytes, cachedRegisters, most);
  }
}
