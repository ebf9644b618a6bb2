package io.trefoil.storage;

/// The space on a store's disk when it was last measured.
///
/// A part of the disk is a reserve. The further it is used up, the less a node does:
///
/// | free | the node |
/// | --- | --- |
/// | less than the reserve | takes no new values; this is [#isFull] |
/// | less than a half of it | stores only values that a quorum needs: [#isExhausted] |
/// | less than a third of it | stores no value at all, only deletions: [#isCritical] |
/// | less than a quarter of it | gives up its file `spare`, if it has one: [#isUnusable] |
/// | less than a sixteenth of it | stops, between two commits; without that file at a quarter |
///
/// The half between the first two is for writes that were under way, and for the time until other
/// nodes know. The rest is for deletions, votes and the compaction of what is stored.
///
/// @param totalBytes the size of the disk
/// @param freeBytes how much of it is free
/// @param reserveBytes how much should stay free; 0 for no reserve
public record DiskSpace(long totalBytes, long freeBytes, long reserveBytes) {

  /// The space of a store that uses no disk.
  public static final DiskSpace UNLIMITED = new DiskSpace(0, 0, 0);

  private static final int FULL = 100;

  /// Whether the reserve is touched.
  public boolean isFull() {
    return freeBytes < reserveBytes;
  }

  /// Whether half of the reserve is used.
  public boolean isExhausted() {
    return freeBytes < reserveBytes / 2;
  }

  /// Whether too little is left for the store to work.
  boolean isUnusable() {
    return freeBytes < reserveBytes / 4;
  }

  /// How much of the disk is in use without the reserve, in per cent: 100 only if [#isFull].
  public int usePercent() {
    if (isFull()) {
      return FULL;
    }
    long usable = totalBytes - reserveBytes;
    long used = totalBytes - freeBytes;
    return usable <= 0 ? 0 : (int) Math.min(FULL - 1, used * (double) FULL / usable);
  }

  /// Whether less than a third of the reserve is left, which is kept for deletions and votes.
  public boolean isCritical() {
    return freeBytes < reserveBytes / 3;
  }
}
