package io.trefoil.storage;

import java.nio.file.Path;

/// The settings of a store on disk.
///
/// @param directory the data directory; created if it is missing
/// @param cluster the cluster's name; the data directory of another cluster is refused
/// @param reserveBytes how much of the disk must stay free; 0 for no reserve
/// @param memoryBytes for RocksDB's cache and its write buffers together
/// @param rowCacheBytes for the cache of small registers in front of RocksDB
public record StoreSettings(
    Path directory, String cluster, long reserveBytes, long memoryBytes, int rowCacheBytes) {

  /// The memory of a store that a tool opens, not a node.
  public static final long TOOL_BYTES = 80L << 20;

  /// The settings for a tool. It reads each register once, and gets the smallest row cache.
  public StoreSettings(Path directory, String cluster, long reserveBytes) {
    this(directory, cluster, reserveBytes, TOOL_BYTES, 0);
  }
}
