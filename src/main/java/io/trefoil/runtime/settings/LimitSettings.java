package io.trefoil.runtime.settings;

import io.smallrye.config.WithDefault;
import java.time.Duration;
import java.util.OptionalInt;

/// The part of [TrefoilSettings] that limits clients: `trefoil.limits`.
public interface LimitSettings {

  /// `trefoil.limits.value-bytes`: the largest value that a client can store; bytes from 1 to
  /// 1048576 (1 MiB), default 1048576.
  @WithDefault("1048576")
  int valueBytes();

  /// `trefoil.limits.open-operations`: how many operations a node coordinates at the same time; 1
  /// to 1048576, default 10000. Further operations are refused as overloaded. So are writes whose
  /// values do not fit into an eighth of the heap together.
  @WithDefault("10000")
  int openOperations();

  /// `trefoil.limits.operations-at-once`: how many operations a node works on at the same time; 1
  /// to 1048576, default 16 for each processor. While clients ask for more, they take turns.
  ///
  /// Higher: more operations per second where disks or other nodes are slow. Lower: clients that
  /// ask for little wait less beside those that ask for much.
  OptionalInt operationsAtOnce();

  /// `trefoil.limits.operations-per-second`: how many operations one client may begin at this node
  /// per second; 1 to 1048576, by default any number. Higher: one client can keep all processors
  /// busy, and others wait longer.
  OptionalInt operationsPerSecond();

  /// `trefoil.limits.list-keys`: the most keys of one page of a listing; 1 to 100000, default
  /// 10000. A page takes up to 700 bytes for each key in the memory of the node that answers.
  @WithDefault("10000")
  int listKeys();

  /// `trefoil.limits.batch-requests`: the most operations in one batch; 1 to 10000, default 1000.
  @WithDefault("1000")
  int batchRequests();

  /// `trefoil.limits.batch-bytes`: the most bytes that a batch may have, and about the most of the
  /// values in one answer; 1024 to 67108864 (64 MiB), default 8388608 (8 MiB).
  @WithDefault("8388608")
  int batchBytes();

  /// `trefoil.limits.watchers`: how many watches of keys this node serves at the same time; 1 to
  /// 1000000, default 10000. One client may have half of them.
  @WithDefault("10000")
  int watchers();

  /// `trefoil.limits.slow-watcher`: how long a watching client may leave events unread before its
  /// watch ends; a duration from 1 s to 1 h, default 30 s.
  @WithDefault("30s")
  Duration slowWatcher();

  /// `trefoil.limits.ttl`: the longest time after which a value may expire; a duration from 1 s to
  /// 36500 days, default 365 days.
  @WithDefault("365d")
  Duration ttl();
}
