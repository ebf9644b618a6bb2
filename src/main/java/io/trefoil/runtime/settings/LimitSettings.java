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

  /// Number of operations that may have begun at the node and have no answer yet, such as writes
  /// that wait for a dead replica. Further ones are refused as overloaded.
  @Bounds(min = "1", max = "1048576")
  @WithDefault("10000")
  int openOperations();

  /// Number of operations that the node works on at once; each 16 KiB of a value count as one more.
  /// Further ones wait for their turn. If not set, the node adapts it so that an operation takes
  /// 500 ms at most on average. Set it if disks or the network are slower than that even without
  /// load. A node takes at most one for each 2 MiB of its heap.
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
