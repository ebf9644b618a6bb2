package io.trefoil.core.snapshot.protocol;

import java.time.Duration;

/// The time limits of snapshots. None of them matters for safety.
public final class SnapshotTimes {

  /// How soon a message is repeated while nodes are paused.
  public static final Duration REPEAT = Duration.ofMillis(25);

  /// A node goes on by itself after this time. It must be longer than a round trip between nodes.
  public static final Duration MAX_PAUSE = Duration.ofMillis(500);

  /// How often the owner renews the leases of the parts.
  public static final Duration RENEWAL = Duration.ofSeconds(5);

  /// A part is freed when its owner has been silent for this time.
  public static final Duration LEASE = Duration.ofSeconds(30);

  /// A snapshot is freed when nobody has read it for this time.
  public static final Duration MAX_IDLE = Duration.ofMinutes(5);

  private SnapshotTimes() {}
}
