package io.trefoil.storage.commit;

/// Decides whether a read first looks into the store's memory, on the event loop. A lookup that
/// finds the register saves the way to a reader thread and back. One that does not costs twice as
/// much as that saves. So lookups stop while fewer than two of three succeed, as in a store that is
/// much larger than its cache (decision 0056).
final class MemoryLookups {

  private static final int MISS_COST = 2;

  /// The limit of [#gain] in both directions. Higher: a change is noticed later.
  private static final int MOST_GAIN = 64;

  /// While lookups do not pay, one of so many reads still tries.
  private static final int SAMPLE_EVERY = 32;

  /// What the recent lookups have saved, in ways to a reader thread.
  private int gain = MOST_GAIN;

  private int reads;

  /// Whether the next read should look into memory.
  boolean isWorthTrying() {
    return gain > 0 || ++reads % SAMPLE_EVERY == 0;
  }

  /// Records the result of a lookup.
  void tried(boolean wasFound) {
    gain = Math.clamp(gain + (wasFound ? 1 : -MISS_COST), -MOST_GAIN, MOST_GAIN);
  }
}
