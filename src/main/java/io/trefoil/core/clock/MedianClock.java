package io.trefoil.core.clock;

import io.trefoil.core.machine.Now;
import io.trefoil.core.model.NodeId;
import java.util.Arrays;
import java.util.LinkedHashMap;

/// The cluster's time: the median of the wall clocks of this node and its peers. A minority of
/// wrong clocks does not move it.
///
/// Each clock is known to be within an interval ([PeerClock]). The median of the lower ends and
/// that of the upper ends enclose the median of the clocks. From this range, the node takes the
/// time that is closest to its present time. So its time runs evenly as long as it stays in the
/// range.
///
/// Nodes compare the clocks of their machines, never each other's medians. Otherwise every node
/// would take over the others' errors and add its own.
///
/// If the wall clock of this machine jumps forward, the machine was suspended, or somebody set the
/// clock. In the first case the comparisons with the peers are invalid. In the second case this
/// node's clock is wrong. So the time goes on as before until the next peer answers. If there are
/// only two clocks, the one that is behind counts. That is right in both cases.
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
  private static final long JUMP_NANOS = 250_000_000;

  /// How long the time goes on as before after a jump, if no peer answers.
  private static final long PATIENCE_NANOS = 1_000_000_000;

  private final long run;

  /// By peer, the one that was heard last at the end.
  private final LinkedHashMap<NodeId, PeerClock> peers = new LinkedHashMap<>();

  private long dueNanos = Long.MIN_VALUE;
  private long lead = Long.MAX_VALUE;
  private long error;
  private long ownLead;

  /// Until then the time goes on as before, unless a peer answers.
  private long patientUntil = Long.MIN_VALUE;

  /// @param run this node's run
  MedianClock(long run) {
    this.run = run;
  }

  /// Handles the clocks in a peer's packet.
  void hear(NodeId peer, long peerRun, ClockReading reading, Now now) {
    checkJump(now);
    PeerClock clock = peers.get(peer);
    if (clock == null || clock.run() < peerRun || clock.run() > peerRun && clock.isSilent(now)) {
      clock = new PeerClock(peerRun);
    }
    if (clock.run() == peerRun) {
      boolean wasKnown = clock.isKnown();
      clock.hear(reading, run, now);
      peers.putLast(peer, clock);
      if (clock.isKnown() && !wasKnown) {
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
    return clock == null
        ? new ClockReading(wallMillis, now.nanos(), 0, 0)
        : clock.answer(wallMillis, now);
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
    return dueNanos == Long.MIN_VALUE ? 0 : (ownLead - lead) / MILLI;
  }

  private void checkJump(Now now) {
    boolean isComputed = dueNanos != Long.MIN_VALUE;
    if (isComputed && now.leadNanos() > ownLead + JUMP_NANOS) {
      peers.values().forEach(peer -> peer.forget(now.nanos()));
      patientUntil = peers.isEmpty() ? Long.MIN_VALUE : now.nanos() + PATIENCE_NANOS;
      ownLead = now.leadNanos();
      dueNanos = now.nanos();
    }
  }

  private void compute(Now now) {
    dueNanos = now.nanos() + PERIOD_NANOS;
    if (now.nanos() < patientUntil && peers.values().stream().noneMatch(PeerClock::isKnown)) {
      return;
    }
    var from = new long[peers.size() + 1];
    var to = new long[peers.size() + 1];
    from[0] = now.leadNanos();
    to[0] = from[0] + MILLI - 1;
    ownLead = from[0] + MILLI / 2;
    int count = 1;
    for (PeerClock peer : peers.values()) {
      if (peer.isKnown()) {
        from[count] = peer.leastLead(now.nanos());
        to[count++] = peer.mostLead(now.nanos());
      }
    }
    Arrays.sort(from, 0, count);
    Arrays.sort(to, 0, count);
    int middle = (count - 1) / 2;
    lead = Math.clamp(lead, from[middle], to[middle]);
    error = Math.max(lead - from[middle], to[middle] - lead);
  }
}
