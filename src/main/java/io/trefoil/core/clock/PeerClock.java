package io.trefoil.core.clock;

import io.trefoil.core.machine.Now;

/// The clocks of one run of a peer, as its packets tell them.
///
/// Only the monotonic clocks of the two nodes are compared, because nobody sets them. A packet
/// limits their difference on both sides: it was sent before it arrived, and after the packet that
/// it echoes. The limits are one round trip apart. The intervals of all packets are intersected. So
/// the fastest packet in each direction decides, and slow ones change nothing. With time the
/// interval grows, because one clock may run faster.
///
/// How far the peer's wall clock is from its monotonic clock is known exactly: a packet has both.
///
/// Sources: Marzullo and Owicki, Maintaining the Time in a Distributed System, 1983; the clock
/// filter of NTP, RFC 5905, section 10.
final class PeerClock {

  /// Two monotonic clocks drift apart by at most one part in this many: 500 millionths each.
  static final long DRIFT = 1_000;

  /// The largest clock that is believed, in milliseconds since 1970: in the year 2109. A larger one
  /// could not be counted in nanoseconds.
  private static final long MAX_WALL_MILLIS = 1L << 42;

  /// The longest uptime that is believed: 36 years.
  private static final long MAX_NANOS = 1L << 60;

  /// A longer round trip says nothing.
  private static final long MAX_ROUND_TRIP_NANOS = 60_000_000_000L;

  private final long run;
  private ClockReading last = new ClockReading(0, Long.MIN_VALUE, 0, 0);
  private long heardNanos;
  private boolean known;

  /// The run of the last packet, if it was an earlier one; else 0.
  private long earlierRun;

  /// The monotonic clock of that run minus this node's.
  private long earlierLead;

  /// When this node last noticed that its machine may have been suspended. Only packets that it
  /// sent since then are compared.
  private long sinceNanos = Long.MIN_VALUE;

  private long least;
  private long most;
  private long measuredNanos;

  /// A peer of which nothing was heard in this run.
  PeerClock(long run) {
    this.run = run;
  }

  /// The peer's run.
  long run() {
    return run;
  }

  /// When its last packet arrived, on the monotonic clock of this node.
  long heardNanos() {
    return heardNanos;
  }

  /// Whether no newer reading has arrived for a long time. The last one may then have been false.
  boolean isSilent(Now now) {
    return now.nanos() - heardNanos > MAX_ROUND_TRIP_NANOS;
  }

  /// Handles the reading of a packet. One that was overtaken by a later packet is left out.
  ///
  /// @param ownRun this node's run
  void hear(ClockReading reading, long ownRun, Now now) {
    earlierRun = 0;
    boolean isOvertaken = reading.nanos() <= last.nanos() && !isSilent(now);
    if (isOvertaken || !isPossible(reading)) {
      return;
    }
    long before = wallLead();
    last = reading;
    // The peer's machine may have been suspended, with its monotonic clock.
    known &= wallLead() <= before + MedianClock.JUMP_NANOS;
    heardNanos = now.nanos();
    if (reading.echoRun() == ownRun
        && reading.echoNanos() >= sinceNanos
        && reading.echoNanos() <= now.nanos()
        && reading.echoNanos() > now.nanos() - MAX_ROUND_TRIP_NANOS) {
      limit(reading.nanos() - now.nanos(), reading.nanos() - reading.echoNanos(), now.nanos());
    }
  }

  /// The clock of an earlier run does not count, but is echoed: that may be the real process.
  void hearEarlier(long peerRun, ClockReading reading, Now now) {
    earlierRun = peerRun;
    earlierLead = reading.nanos() - now.nanos();
  }

  private static boolean isPossible(ClockReading reading) {
    return Math.abs(reading.nanos()) < MAX_NANOS
        && reading.agreedMillis() >= 0
        && reading.agreedMillis() < MAX_WALL_MILLIS
        && reading.wallMillis() >= 0
        && reading.wallMillis() < MAX_WALL_MILLIS;
  }

  /// Limits the peer's monotonic clock minus this node's. If the old and the new interval do not
  /// overlap, one of the clocks stood still, and only the new interval is true.
  private void limit(long from, long to, long nanos) {
    long drift = (nanos - measuredNanos) / DRIFT;
    boolean agree = known && from <= most + drift && to >= least - drift;
    least = agree ? Math.max(from, least - drift) : from;
    most = agree ? Math.min(to, most + drift) : to;
    measuredNanos = nanos;
    known = true;
  }

  /// This node's monotonic clock may have stood still. Nothing is known until the next round trip.
  void forget(long nanos) {
    sinceNanos = nanos;
    known = false;
  }

  /// Whether a packet seems to arrive before it was sent. Then this node's clocks stood still.
  boolean isFromTheFuture(ClockReading reading, Now now) {
    long drift = (now.nanos() - measuredNanos) / DRIFT;
    return known
        && isPossible(reading)
        && reading.nanos() - now.nanos() > most + drift + MedianClock.AGREEMENT_NANOS;
  }

  /// Whether a packet has made a round trip.
  boolean isKnown() {
    return known;
  }

  /// The peer's wall clock minus this node's monotonic clock, at least, in nanoseconds.
  long leastLead(long nanos) {
    return wallLead() + least - (nanos - measuredNanos) / DRIFT;
  }

  /// The peer's wall clock minus this node's monotonic clock, at most, in nanoseconds.
  long mostLead(long nanos) {
    return wallLead() + MedianClock.MILLI + most + (nanos - measuredNanos) / DRIFT;
  }

  /// The same for the cluster's time; [Long#MAX_VALUE] if the peer does not know that, or its own
  /// clock is known too roughly.
  long agreedLead(long nanos) {
    boolean isPrecise = mostLead(nanos) - leastLead(nanos) <= MedianClock.AGREEMENT_NANOS;
    return isPrecise && last.agreedMillis() != 0
        ? mostLead(nanos) + (last.agreedMillis() - last.wallMillis()) * MedianClock.MILLI
        : Long.MAX_VALUE;
  }

  private long wallLead() {
    return last.wallMillis() * MedianClock.MILLI - last.nanos();
  }

  /// What this node's next packet to the peer says about clocks.
  ///
  /// @param wallMillis the wall clock to tell
  ClockReading answer(long wallMillis, long agreedMillis, Now now) {
    if (earlierRun != 0) {
      return new ClockReading(
          wallMillis, now.nanos(), earlierRun, now.nanos() + earlierLead, agreedMillis);
    }
    long echo = last.nanos() + now.nanos() - heardNanos;
    return new ClockReading(wallMillis, now.nanos(), run, echo, agreedMillis);
  }
}
