package io.trefoil.core.clock;

import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.NodeId;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Set;

/// The cluster's time: the median of the wall clocks of this node and its peers. A minority of
/// wrong clocks does not move it.
///
/// Each clock is known to be within an interval ([PeerClock]). The median of the lower ends and
/// that of the upper ends enclose the median of the clocks. From this range, the node takes the
/// time that is closest to its present time. So its time runs evenly as long as it stays in the
/// range.
///
/// An even number of clocks has two in the middle, and either may be the wrong one. Then the time
/// goes on as it was agreed before, by the monotonic clock (!): NTP calls this holdover. Only there
/// does the time of a peer count. Otherwise every node would take over the others' errors and add
/// its own.
///
/// A node that has started, or whose machine may have been suspended, has no agreed time. It takes
/// the earliest that can be right, until the clocks agree or a peer knows better.
final class MedianClock {

  static final long MILLI = 1_000_000;

  /// The number of peers whose clocks count: those heard last.
  static final int PEERS = 15;

  /// A peer counts until it has been silent for so long and another one has been heard.
  static final long SILENCE_NANOS = 30_000_000_000L;

  /// The median is computed at most this often, unless another clock becomes known: a node that has
  /// just started must not go by a wrong clock of its own for longer than necessary.
  static final long PERIOD_NANOS = 100_000_000;

  /// If the wall clock gains more than this on the monotonic clock, it counts as a jump.
  static final long JUMP_NANOS = 250_000_000;

  /// Clocks agree if they are known to be so close.
  static final long AGREEMENT_NANOS = 1_000_000_000;

  private final long run;
  private final boolean holdsOver;

  /// By peer, the one that was heard last at the end.
  private final LinkedHashMap<NodeId, PeerClock> peers = new LinkedHashMap<>();

  private long dueNanos = Long.MIN_VALUE;
  private long lead = Long.MAX_VALUE;
  private long error;
  private long ownLead;

  private long latestLead;
  private boolean isAgreed;
  private Company company = Company.UNKNOWN;

  /// Since when the clocks call for a step of the time; never, if they do not.
  private long stepSinceNanos = Long.MAX_VALUE;

  /// Until then packets may arrive that have waited during a suspension, and look new.
  private long backlogUntilNanos = Long.MIN_VALUE;

  /// Whether the cluster has other members.
  enum Company {
    UNKNOWN,
    NONE,
    PEERS
  }

  /// What some clocks say. Each time is given as its lead on the monotonic clock, in nanoseconds.
  ///
  /// @param from the lower middle clock at least
  /// @param lowerTo the lower middle clock at most
  /// @param to the upper middle clock at most
  /// @param agreed the earliest of the times that the peers know; [Long#MAX_VALUE] for none
  private record Middle(int clocks, long from, long lowerTo, long to, long agreed) {

    /// Where the time goes from there. In holdover all follow the slowest, so they stay together.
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

  void keep(Company now) {
    dueNanos = now == company ? dueNanos : Long.MIN_VALUE;
    company = now;
  }

  /// Without a map there is no cluster with which the time could disagree.
  boolean isAgreed(Now now) {
    millis(now);
    return isAgreed || company == Company.UNKNOWN;
  }

  /// Handles the clocks in a peer's packet.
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

  /// What the next packet to a peer says about clocks.
  ///
  /// @param wallMillis the wall clock to tell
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

  /// If the wall clock jumps forward, somebody has set it, or the machine was suspended.
  private void checkJump(Now now) {
    if (lead != Long.MAX_VALUE && now.leadNanos() > ownLead + JUMP_NANOS) {
      startOver(now);
    }
  }

  /// The monotonic clock may have stood still, so nothing that was measured with it counts.
  private void startOver(Now now) {
    peers.values().forEach(peer -> peer.forget(now.nanos()));
    isAgreed = false;
    backlogUntilNanos = now.nanos() + JUMP_NANOS;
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

  /// A step needs the clocks that were heard since it became due. Otherwise a machine whose node
  /// was replaced would count twice.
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
    isAgreed = canTell && wanted - lead <= JUMP_NANOS && now.nanos() >= backlogUntilNanos;
  }

  /// The own clock, and those of the peers that were heard since then.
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
