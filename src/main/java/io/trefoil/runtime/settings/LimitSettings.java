package io.trefoil.runtime.settings;

import io.smallrye.config.WithDefault;
import java.time.Duration;
import java.util.OptionalInt;

/// The part of [TrefoilSettings] that limits clients: `trefoil.limits`.
public interface LimitSettings {

  /// Largest value that a client can store.
  @Bounds(min = "1", max = "1048576")
  @WithDefault("1048576")
  int valueBytes();

  /// Number of operations that may be open on the node at once. Others are refused as overloaded.
  /// So are writes whose values do not fit into an eighth of the heap together.
  @Bounds(min = "1", max = "1048576")
  @WithDefault("10000")
  int openOperations();

  /// Number of operations that the node works on at once; each 64 KiB of a value count as one more.
  /// While clients ask for more, they take turns. Raise it if disks or the network are slow and
  /// processors are idle. If not set: 16 per processor.
  @Bounds(min = "1", max = "1048576")
  OptionalInt operationsAtOnce();

  /// Number of reads and writes that one client may begin at the node per second. Faster requests
  /// wait, or get 429. If not set, one client can keep all processors busy.
  @Bounds(min = "1", max = "1048576")
  OptionalInt operationsPerSecond();

  /// Most keys on one page of a listing. Each takes up to 700 bytes of the node's memory.
  @Bounds(min = "1", max = "100000")
  @WithDefault("10000")
  int listKeys();

  /// Most operations in one batch.
  @Bounds(min = "1", max = "10000")
  @WithDefault("1000")
  int batchRequests();

  /// Largest batch, and about the most that the values in one answer may have.
  @Bounds(min = "1024", max = "67108864")
  @WithDefault("8388608")
  int batchBytes();

  /// Number of watches that the node serves at once. One client may have half of them.
  @Bounds(min = "1", max = "1000000")
  @WithDefault("10000")
  int watchers();

  /// How long a watching client may leave events unread before its watch ends.
  @Bounds(min = "1s", max = "1h")
  @WithDefault("30s")
  Duration slowWatcher();

  /// Longest time to live in HTTP. Redis clients and restored values have no such limit.
  @Bounds(min = "1s", max = "36500d")
  @WithDefault("365d")
  Duration ttl();
}
