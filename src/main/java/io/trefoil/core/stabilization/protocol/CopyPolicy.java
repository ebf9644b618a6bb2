package io.trefoil.core.stabilization.protocol;

import io.trefoil.core.model.Check;
import java.time.Duration;

/// The operator's settings for copying replicas and for other background work.
///
/// @param bytesPerSecond the maximum rate at which a node fetches registers from other nodes. A
///   higher rate restores full replication sooner, but slows clients more in the meantime
/// @param limitsIdleNodes whether that rate also applies while neither node has clients
/// @param percent the share of time, from 1 to 100, that all background work together gets while
///   there are clients. A lower share affects clients less, but restores full replication later
/// @param scrubEvery the interval in which every replica is read from disk and compared once. A
///   shorter interval finds silent corruption sooner, but reads all data more often
/// @param sessions the limit on concurrent work. It applies separately to the sessions of each kind
///   that go through a whole replica, to the requests that a source reads for, and to erasures. It
///   is no setting: only the simulator lowers it, so that its few partitions have to wait like the
///   many of a real cluster
public record CopyPolicy(
    long bytesPerSecond, boolean limitsIdleNodes, int percent, Duration scrubEvery, int sessions) {

  private static final int SESSIONS = 32;

  /// The defaults: beside clients 64 MiB/s, which is half of a 1 Gbit/s network, and 15 % of the
  /// time; one scrub per hour.
  public static final CopyPolicy DEFAULT =
      new CopyPolicy(64L << 20, false, 15, Duration.ofHours(1), SESSIONS);

  /// A policy whose rate always applies, with the usual 32 sessions.
  public CopyPolicy(long bytesPerSecond, int percent, Duration scrubEvery) {
    this(bytesPerSecond, true, percent, scrubEvery, SESSIONS);
  }

  /// @throws Check.Broken if the rate or the interval is not positive, or the share is not between
  ///   1 and 100
  public CopyPolicy {
    Check.that(bytesPerSecond > 0, "something is copied each second");
    Check.that(percent > 0 && percent <= 100, "the share is between 1 and 100 percent");
    Check.that(scrubEvery.isPositive(), "a scrub takes some time");
  }
}
