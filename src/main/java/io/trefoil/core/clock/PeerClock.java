package io.trefoil.core.clock;

import io.trefoil.core.machine.Now;

/// What this node knows about the clocks of one run of a peer, from the headers of its packets.
///
/// The *offset* is the peer's monotonic clock minus this node's. Monotonic clocks are compared
/// because nobody can set them, so old measurements stay valid. Each packet bounds the offset on
/// both sides:
/// - The packet was sent before it arrived. So the offset is at least the packet's `nanos` minus
///   the time of arrival.
/// - Its `echoNanos` is a time that this node's clock had already reached when the packet was sent.
///   So the offset is at most `nanos` minus `echoNanos`.
///
/// For example, a packet with `nanos` 5,000 and `echoNanos` 100 arrives at 130. The offset is
/// between 4,870 and 4,900: the interval is one round trip wide. The intervals of all packets are
/// intersected, so the fastest packet in each direction decides, and slow packets do no harm.
/// Between packets the interval widens, because the clocks may run at different speeds.
///
/// A packet contains both of the peer's clocks, so their difference is known to the millisecond.
/// Adding it to the offset gives the *lead* of the peer's wall clock on this node's monotonic
/// clock, which [MedianClock] uses.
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

  /// Echoes older than this are ignored. A peer also counts as [silent][#isSilent] after this time.
  private static final long MAX_ROUND_TRIP_NANOS = 60_000_000_000L;

  private final long run;
  private ClockReading last = new ClockReading(0, Long.MIN_VALUE, 0, 0);
  private long heardNanos;
  private boolean known;

  /// The run of the last packet, if that came from an earlier run of the peer; otherwise 0.
  private long earlierRun;

  /// The monotonic clock of that run minus this node's.
  private long earlierLead;

  /// When this node last noticed that its machine may have been suspended. Echoes of earlier times
  /// are ignored, because the monotonic clock may have stood still since then.
  private long sinceNanos = Long.MIN_VALUE;

  /// The offset was between `least` and `most` at `measuredNanos`. Valid only while `known` is
  /// true.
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

  /// Whether no reading has been accepted for a minute. The last one may have been false, with a
  /// time or run so high that all real packets look older. So the next packet is accepted even if
  /// it looks older.
  boolean isSilent(Now now) {
    return now.nanos() - heardNanos > MAX_ROUND_TRIP_NANOS;
  }

  /// Handles the clock fields of a packet. A packet that is older than the last accepted one, or
  /// has impossible values, is ignored.
  ///
  /// @param ownRun this node's run
  void hear(ClockReading reading, long ownRun, Now now) {
    earlierRun = 0;
    // A packet without an echo measures nothing, so it must not hide the first one that has an
    // echo.
    boolean hasEchoed = known || last.echoRun() == ownRun;
    boolean isOvertaken = hasEchoed && reading.nanos() <= last.nanos() && !isSilent(now);
    if (isOvertaken || !isPossible(reading)) {
      return;
    }
    long before = wallLead();
    last = reading;
    // If the peer's wall clock jumped ahead of its monotonic clock, its machine may have been
    // suspended. The offset has then changed, and must be measured again.
    known &= wallLead() <= before + MedianClock.JUMP_NANOS;
    heardNanos = now.nanos();
    if (reading.echoRun() == ownRun
        && reading.echoNanos() >= sinceNanos
        && reading.echoNanos() <= now.nanos()
        && reading.echoNanos() > now.nanos() - MAX_ROUND_TRIP_NANOS) {
      limit(reading.nanos() - now.nanos(), reading.nanos() - reading.echoNanos(), now.nanos());
    }
  }

  /// Handles a packet from an earlier run of the peer. Its clock does not count, but the next
  /// packets echo it. The later run may have been false, and the real process needs echoes to
  /// measure this node's clock.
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

  /// Intersects the interval of the offset with a new measurement. If the two do not overlap, one
  /// of the monotonic clocks stood still, and the new interval replaces the old one.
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

  /// Whether, by the known offset, a packet arrives more than a second before it was sent. This
  /// reveals a pause of this machine in which both of its clocks stood still.
  boolean isFromTheFuture(ClockReading reading, Now now) {
    long drift = (now.nanos() - measuredNanos) / DRIFT;
    return known
        && isPossible(reading)
        && reading.nanos() - now.nanos() > most + drift + MedianClock.AGREEMENT_NANOS;
  }

  /// Whether the offset is known, which takes one round trip.
  boolean isKnown() {
    return known;
  }

  /// The shortest recent round trip to the peer, in nanoseconds. When a link becomes slower, this
  /// follows by 2 ms a second, so load and pauses hardly affect it.
  long roundTripNanos() {
    return most - least;
  }

  /// The lower bound on the lead of the peer's wall clock, in nanoseconds.
  long leastLead(long nanos) {
    return wallLead() + least - (nanos - measuredNanos) / DRIFT;
  }

  /// The upper bound on the lead of the peer's wall clock, in nanoseconds. It includes one
  /// millisecond for the rounding of the wall clock.
  long mostLead(long nanos) {
    return wallLead() + MedianClock.MILLI + most + (nanos - measuredNanos) / DRIFT;
  }

  /// The upper bound on the lead of the cluster's time, as the peer has reported it;
  /// [Long#MAX_VALUE] if the peer has no agreed time, or if the interval of its clock is wider than
  /// a second.
  long agreedLead(long nanos) {
    boolean isPrecise = mostLead(nanos) - leastLead(nanos) <= MedianClock.AGREEMENT_NANOS;
    return isPrecise && last.agreedMillis() != 0
        ? mostLead(nanos) + (last.agreedMillis() - last.wallMillis()) * MedianClock.MILLI
        : Long.MAX_VALUE;
  }

  private long wallLead() {
    return last.wallMillis() * MedianClock.MILLI - last.nanos();
  }

  /// The clock fields for the next packet to the peer. The echo is the peer's last reading plus the
  /// time since that arrived, so that the pause between packets does not count as part of the round
  /// trip.
  ///
  /// @param wallMillis the wall clock to send, in milliseconds since 1970
  ClockReading answer(long wallMillis, long agreedMillis, Now now) {
    if (earlierRun != 0) {
      return new ClockReading(
          wallMillis, now.nanos(), earlierRun, now.nanos() + earlierLead, agreedMillis);
    }
    long echo = last.nanos() + now.nanos() - heardNanos;
    return new ClockReading(wallMillis, now.nanos(), run, echo, agreedMillis);
  }
}
