package io.trefoil.core.clock;

import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.NodeId;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/// Estimates the cluster's time: the median of the wall clocks of this node and its peers. A
/// minority of wrong clocks cannot move it (docs/internals/time.md).
///
/// ## Leads
///
/// This class stores every time as a *lead*: the time minus this node's monotonic clock, in
/// nanoseconds. The lead of a clock that runs normally is constant, so readings from different
/// moments can be compared. The cluster's time is the monotonic clock plus [#lead].
///
/// ## The median
///
/// Packets take time, so each peer's clock is known only as an interval ([PeerClock]). The true
/// median lies between the median of the lower ends and the median of the upper ends. The node
/// keeps its lead while that is within this range, and otherwise moves it to the nearer end. So the
/// time runs evenly, and does not jitter with each measurement.
///
/// ## Holdover
///
/// An even number of clocks has two in the middle, and either may be wrong. Suppose that one of
/// three nodes is down, and one of the other two clocks is an hour slow. If the time followed the
/// slow clock, it would jump forward by an hour when the third node returns, and fresh values would
/// expire at once. So the node keeps the time that was agreed before, and advances it by the
/// monotonic clock. NTP calls this holdover (`Rule.HOLD_AGREED_TIME`).
///
/// Packets also carry the sender's estimate of the cluster's time. It is used only where the wall
/// clocks cannot decide. If it always counted, each node would take over the errors of the others
/// and add its own.
///
/// ## Without an agreed time
///
/// After a start, or when its machine may have been suspended, a node has no agreed time to keep.
/// (A suspension shows as a forward jump of the wall clock, or as a packet that seems to arrive
/// before it was sent.) It uses the earliest time that could be right, so that values expire late
/// rather than early. This lasts until the middle clocks agree, or a peer tells it the agreed time
/// ([#find]). Meanwhile the node must not compute an expiry (`Rule.EXPIRE_BY_AGREED_TIME`); other
/// classes say that it does not *know the time*. A sole member, and a node without a map, always
/// count as agreed.
final class MedianClock {

  static final long MILLI = 1_000_000;

  /// The maximum number of peers whose clocks count. The most recently heard peers are kept.
  static final int PEERS = 15;

  /// A peer that has been silent for this long is dropped when another peer is heard. So a node
  /// that is cut off from all peers keeps their clocks.
  static final long SILENCE_NANOS = 30_000_000_000L;

  /// The median is recomputed at most this often. The exception is a packet that makes a peer's
  /// clock known, or that arrives while the time is not agreed: a node that has just started should
  /// not follow its own, possibly wrong clock for longer than necessary.
  static final long PERIOD_NANOS = 100_000_000;

  /// A larger change of a lead counts as a jump, and not as drift or an error of measurement.
  static final long JUMP_NANOS = 250_000_000;

  /// The middle clocks agree if they are known to be at most this far apart.
  static final long AGREEMENT_NANOS = 1_000_000_000;

  private final long run;
  private final boolean holdsOver;

  /// The clock of each peer, the most recently heard last.
  private final LinkedHashMap<NodeId, PeerClock> peers = new LinkedHashMap<>();

  /// When the median is next computed, on the monotonic clock.
  private long dueNanos = Long.MIN_VALUE;

  /// The lead of the cluster's time; [Long#MAX_VALUE] until it is first computed.
  private long lead = Long.MAX_VALUE;

  /// How far [#lead] can be from the median, in nanoseconds. Of two middle clocks, the earlier
  /// counts.
  private long error;

  /// The lead of this node's wall clock when it was last checked.
  private long ownLead;

  /// An upper bound on the lead of the cluster's time, which peers are told. A peer in holdover
  /// follows the earliest time that it hears. With a lower value, each exchange could pull the time
  /// back by its error of measurement.
  private long latestLead;

  private boolean isAgreed;
  private Company company = Company.UNKNOWN;

  /// Since when the clocks have called for a jump of the time ([#goOn]); [Long#MAX_VALUE] if they
  /// do not.
  private long stepSinceNanos = Long.MAX_VALUE;

  /// The same for the first agreement on a time that is far behind this node's clock
  /// ([#isOutvoted]).
  private long outvotedSinceNanos = Long.MAX_VALUE;

  /// After a suspension, packets that have waited in the socket's buffer look new, but carry old
  /// times. The time does not count as agreed before this moment, on the monotonic clock.
  private long backlogUntilNanos = Long.MIN_VALUE;

  /// Whether the cluster has other members. That is unknown until the node has a cluster map.
  enum Company {
    UNKNOWN,
    NONE,
    PEERS
  }

  /// The bounds on the middle of a set of clocks, as leads. With an odd number of clocks, the lower
  /// and the upper middle clock are the same.
  ///
  /// @param clocks the number of clocks, including this node's
  /// @param from the lower bound of the lower middle clock
  /// @param lowerTo the upper bound of the lower middle clock
  /// @param to the upper bound of the upper middle clock
  /// @param agreed the earliest agreed time that a peer has reported; [Long#MAX_VALUE] if none has
  private record Middle(int clocks, long from, long lowerTo, long to, long agreed) {

    /// The lead that should replace the given one: the nearest lead between the middle clocks. In
    /// holdover, nodes would drift apart, so each first falls back to the earliest agreed time of
    /// its peers. This node's own clock alone never changes the lead.
    long follow(long lead) {
      return clocks == 1
          ? lead
          : Math.clamp(clocks % 2 == 0 ? Math.min(lead, agreed) : lead, from, to);
    }
  }

  /// @param run this node's run
  MedianClock(long run, Set<Rule> rules) {
    this.run = run;
    this.holdsOver = rules.contains(Rule.HOLD_AGREED_TIME);
  }

  /// Records whether the cluster has other members. A change causes a new computation.
  void keep(Company now) {
    dueNanos = now == company ? dueNanos : Long.MIN_VALUE;
    company = now;
  }

  /// Whether the time is agreed. A node without a cluster map counts as agreed, because it has no
  /// cluster to disagree with.
  boolean isAgreed(Now now) {
    millis(now);
    return isAgreed || company == Company.UNKNOWN;
  }

  /// Handles the clock fields of a peer's packet.
  ///
  /// A peer's monotonic clock means nothing across its restarts, so a later run starts a new
  /// [PeerClock]. Packets of an earlier run do not count, unless the later run has been silent for
  /// a minute. Otherwise one packet with a false run would exclude the peer's real clock for ever.
  void hear(NodeId peer, long peerRun, ClockReading reading, Now now) {
    checkJump(now);
    PeerClock clock = peers.get(peer);
    if (clock == null || clock.run() < peerRun || clock.run() > peerRun && clock.isSilent(now)) {
      clock = new PeerClock(peerRun);
    }
    if (clock.run() == peerRun) {
      if (clock.isFromTheFuture(reading, now)) {
        startOver(now);
      }
      boolean wasKnown = clock.isKnown();
      clock.hear(reading, run, now);
      peers.putLast(peer, clock);
      if (clock.isKnown() && !(wasKnown && isAgreed)) {
        dueNanos = Math.min(dueNanos, now.nanos());
      }
      forget(now);
    } else {
      clock.hearEarlier(peerRun, reading, now);
    }
  }

  private void forget(Now now) {
    long limit = now.nanos() - SILENCE_NANOS;
    while (peers.size() > 1
        && (peers.size() > PEERS || peers.firstEntry().getValue().heardNanos() < limit)) {
      peers.pollFirstEntry();
    }
  }

  /// The clock fields for the next packet to a peer.
  ///
  /// @param wallMillis the wall clock to send, in milliseconds since 1970
  ClockReading reading(NodeId peer, long wallMillis, Now now) {
    checkJump(now);
    PeerClock clock = peers.get(peer);
    long agreedMillis = isAgreed ? Math.floorDiv(now.nanos() + latestLead, MILLI) : 0;
    return clock == null
        ? new ClockReading(wallMillis, now.nanos(), 0, 0)
        : clock.answer(wallMillis, agreedMillis, now);
  }

  /// The median, in milliseconds since 1970.
  long millis(Now now) {
    checkJump(now);
    if (now.nanos() >= dueNanos) {
      compute(now);
    }
    return Math.floorDiv(now.nanos() + lead, MILLI);
  }

  /// How far [#millis] was from the median at most, when it was last computed, in milliseconds.
  long errorMillis() {
    return Math.ceilDiv(error + PERIOD_NANOS / PeerClock.DRIFT, MILLI);
  }

  /// This node's wall clock minus the median, in milliseconds, when it was last computed.
  long skewMillis() {
    return lead == Long.MAX_VALUE ? 0 : (ownLead - lead) / MILLI;
  }

  /// The shortest recent round trip to each peer whose clock is known, in nanoseconds.
  Map<NodeId, Long> roundTripsNanos() {
    Map<NodeId, Long> trips = new LinkedHashMap<>();
    peers.forEach(
        (id, peer) -> {
          if (peer.isKnown()) {
            trips.put(id, peer.roundTripNanos());
          }
        });
    return trips;
  }

  /// Starts over if the wall clock has jumped ahead of the monotonic clock. Either somebody has set
  /// the wall clock, or the machine was suspended and the monotonic clock stood still. The node
  /// cannot tell which, so it assumes a suspension.
  private void checkJump(Now now) {
    if (lead != Long.MAX_VALUE && now.leadNanos() > ownLead + JUMP_NANOS) {
      startOver(now);
    }
  }

  /// Discards all measurements of the peers' clocks, and the agreement. They are relative to the
  /// monotonic clock, which may have stood still.
  private void startOver(Now now) {
    peers.values().forEach(peer -> peer.forget(now.nanos()));
    isAgreed = false;
    backlogUntilNanos = now.nanos() + JUMP_NANOS;
    outvotedSinceNanos = Long.MAX_VALUE;
    stepSinceNanos = Long.MAX_VALUE;
    ownLead = now.leadNanos();
    dueNanos = now.nanos();
  }

  private void compute(Now now) {
    dueNanos = now.nanos() + PERIOD_NANOS;
    ownLead = now.leadNanos() + MILLI / 2;
    boolean isAlone = company == Company.NONE;
    Middle middle = middle(isAlone ? Long.MAX_VALUE : Long.MIN_VALUE, now);
    if (isAlone || !holdsOver) {
      lead = Math.clamp(lead, middle.from, middle.lowerTo);
      isAgreed = true;
    } else if (isAgreed) {
      goOn(middle.follow(lead), now);
    } else {
      find(middle, now);
    }
    latestLead = middle.clocks == 1 ? lead : Math.max(lead, middle.lowerTo);
    error = Math.max(lead - middle.from, middle.lowerTo - lead);
  }

  /// Moves the lead towards `wanted`. A small correction applies at once. A jump goes only as far
  /// as the clocks confirm that were heard after the jump was first called for.
  ///
  /// When a node is replaced on a machine with a wrong clock, that clock appears twice for a while:
  /// under the old name and under the new one. Together they could outvote a right clock. The old
  /// node sends no more packets, so it cannot confirm the jump
  /// (`OneWrongClockTest.aMachineWhoseNodeIsReplacedCountsOnce`).
  private void goOn(long wanted, Now now) {
    if (Math.abs(wanted - lead) <= JUMP_NANOS) {
      stepSinceNanos = Long.MAX_VALUE;
      lead = wanted;
    } else {
      stepSinceNanos = Math.min(stepSinceNanos, now.nanos());
      long confirmed = middle(stepSinceNanos, now).follow(lead);
      lead = Math.clamp(confirmed, Math.min(lead, wanted), Math.max(lead, wanted));
    }
  }

  /// Chooses the lead while the time is not agreed, and decides whether it is agreed now.
  /// - If no peer's clock is known, the node uses its own wall clock. If it has peers, it follows
  ///   that clock backwards only, because a jump forward would expire values.
  /// - If the middle clocks agree, it takes the time between them that is nearest to its own clock.
  /// - If they disagree, it takes the agreed time of a peer, within the bounds of the middle
  ///   clocks.
  /// - If no peer has one, it takes the earlier middle clock, and the time is still not agreed.
  ///
  /// With three or more clocks, a jump forward must also be confirmed ([#goOn]).
  private void find(Middle middle, Now now) {
    if (middle.clocks == 1) {
      boolean hasPeers = company == Company.PEERS || !peers.isEmpty();
      lead = hasPeers ? Math.min(lead, middle.to) : Math.clamp(lead, middle.from, middle.to);
      return;
    }
    boolean isNarrow = middle.to - middle.from <= AGREEMENT_NANOS;
    boolean canTell = isNarrow || middle.agreed != Long.MAX_VALUE;
    long wanted = canTell ? middle.follow(isNarrow ? ownLead : middle.agreed) : middle.from;
    if (middle.clocks > 2 && wanted > lead) {
      goOn(wanted, now);
    } else {
      lead = wanted;
    }
    isAgreed =
        canTell
            && wanted - lead <= JUMP_NANOS
            && now.nanos() >= backlogUntilNanos
            && (middle.clocks == 2 || ownLead - lead <= AGREEMENT_NANOS || isOutvoted(now));
  }

  /// Whether the peers confirm a time that is far behind this node's clock. As in [#goOn], only
  /// packets count that arrived after that time was first called for.
  private boolean isOutvoted(Now now) {
    outvotedSinceNanos = Math.min(outvotedSinceNanos, now.nanos());
    Middle fresh = middle(outvotedSinceNanos, now);
    return Math.min(fresh.to, fresh.agreed) - lead <= AGREEMENT_NANOS;
  }

  /// The middle of this node's clock and the known clocks of the peers that were heard at or after
  /// `sinceNanos`.
  private Middle middle(long sinceNanos, Now now) {
    var from = new long[peers.size() + 1];
    var to = new long[peers.size() + 1];
    from[0] = now.leadNanos();
    to[0] = from[0] + MILLI - 1;
    long agreed = Long.MAX_VALUE;
    int count = 1;
    for (PeerClock peer : peers.values()) {
      if (peer.isKnown() && peer.heardNanos() >= sinceNanos) {
        agreed = Math.min(agreed, peer.agreedLead(now.nanos()));
        from[count] = peer.leastLead(now.nanos());
        to[count++] = peer.mostLead(now.nanos());
      }
    }
    Arrays.sort(from, 0, count);
    Arrays.sort(to, 0, count);
    int lower = (count - 1) / 2;
    return new Middle(count, from[lower], to[lower], to[count / 2], agreed);
  }
}
