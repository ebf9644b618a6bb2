package io.trefoil.core.clock;

import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.NodeId;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/// A node's source of the time, of timestamps and of ballots (docs/internals/time.md).
///
/// **The cluster's time** ([#wallMillis]) is the median of the nodes' wall clocks, as [MedianClock]
/// estimates it. Expiry is computed and judged by this time.
///
/// **Timestamps** ([#tick]) form a hybrid logical clock (Kulkarni et al., Logical Physical Clocks,
/// 2014). They follow the cluster's time, and also move past the timestamps in packets from other
/// nodes. A timestamp more than [#MAX_AHEAD_MILLIS] ahead is ignored, because one node with a wrong
/// clock would otherwise drag all others into the future.
///
/// **Ballots** ([#draw]) contain a timestamp, so that a later proposal usually has the higher
/// ballot. Safety needs only that no ballot is used twice, and that does not depend on any clock.
/// Each ballot contains a *draw* made of a counter and the node's *run*, the number of its start.
/// The run is on disk before the first packet is sent, so a draw never repeats, even after a
/// restart with a clock that was set back.
public final class HybridClock {

  /// Timestamps that are further ahead of the cluster's time than this are not followed.
  public static final long MAX_AHEAD_MILLIS = 500;

  /// A change of the local clock's error by this much is reported.
  static final long REPORT_THRESHOLD_MILLIS = 250;

  private static final int COUNTER_BITS = 40;

  private final NodeId node;
  private final long run;
  private final Set<Rule> rules;
  private final MedianClock median;
  private long toldSkew;
  private long counter;
  private HybridTimestamp last = HybridTimestamp.ZERO;

  /// A clock for one run of a node.
  ///
  /// @param run the number of the node's start, 1 to 2^24-1
  public HybridClock(NodeId node, long run) {
    this(node, run, Rule.ALL);
  }

  /// A clock that follows only the given rules, for tests that show what breaks without one.
  public HybridClock(NodeId node, long run, Set<Rule> rules) {
    this.node = node;
    this.run = run;
    this.rules = rules;
    this.median = new MedianClock(run, rules);
  }

  /// The cluster's time: the median of the wall clocks of this node and the peers that it hears.
  /// Milliseconds since 1970.
  public long wallMillis(Now now) {
    return median.millis(now);
  }

  /// Whether [#wallMillis] is a time on which the cluster has agreed. If not, it may be far behind,
  /// and no expiry may be computed from it.
  public boolean knowsTime(Now now) {
    return median.isAgreed(now);
  }

  /// Tells the clock the members of the cluster map that the node has adopted. If this node is the
  /// only member, its own wall clock is the cluster's time.
  public void mapAdopted(List<NodeId> members) {
    median.keep(
        members.equals(List.of(node)) ? MedianClock.Company.NONE : MedianClock.Company.PEERS);
  }

  /// An upper bound on the distance between the last [#wallMillis] and the true median, in
  /// milliseconds. Unless a clock has just been set, it is at most about the shortest round trip to
  /// a majority of the peers, whatever the load. A node that has heard no peer yet measures against
  /// its own clock only.
  public long errorMillis() {
    return median.errorMillis();
  }

  /// The shortest recent round trip to each of the 15 peers that were heard last, in nanoseconds.
  /// Comparing the clocks measures it anyway.
  public Map<NodeId, Long> roundTripsNanos() {
    return median.roundTripsNanos();
  }

  /// How far the local wall clock is ahead of the cluster's time, in milliseconds.
  public long skewMillis() {
    return median.skewMillis();
  }

  /// Returns [#skewMillis] if it has changed enough since the last report to be worth logging, and
  /// 0 once when the local clock is right again. Otherwise the result is empty.
  public OptionalLong takeSkewChange() {
    long skew = skewMillis();
    boolean right = Math.abs(skew) < REPORT_THRESHOLD_MILLIS / 2;
    if (Math.abs(skew - toldSkew) < REPORT_THRESHOLD_MILLIS && !(right && toldSkew != 0)) {
      return OptionalLong.empty();
    }
    toldSkew = right ? 0 : skew;
    return OptionalLong.of(toldSkew);
  }

  /// The clock fields for the header of a packet to a peer.
  ///
  /// They contain this node's uncorrected wall clock. If nodes sent the cluster's time in its
  /// place, they would only confirm each other's estimates, and a wrong time would stay for ever
  /// (`Rule.TELL_OWN_CLOCK`).
  public ClockReading reading(NodeId peer, Now now) {
    long wall = rules.contains(Rule.TELL_OWN_CLOCK) ? now.wallMillis() : wallMillis(now);
    return median.reading(peer, wall, now);
  }

  /// Handles the clocks in the header of a peer's packet.
  ///
  /// @param peerRun the peer's run
  public void compare(NodeId peer, long peerRun, ClockReading reading, Now now) {
    median.hear(peer, peerRun, reading, now);
  }

  /// The timestamp for a packet. Does not advance the clock.
  public HybridTimestamp read(Now now) {
    HybridTimestamp wall = HybridTimestamp.ofMillis(wallMillis(now));
    return isAhead(last, now) ? wall : wall.max(last);
  }

  /// Advances the clock, and returns a timestamp above all that it has returned or followed. The
  /// exception is that the cluster's time has stepped back by more than [#MAX_AHEAD_MILLIS]:
  /// timestamps then step back too.
  public HybridTimestamp tick(Now now) {
    HybridTimestamp time = read(now);
    last = time.equals(last) ? last.next() : time;
    return last;
  }

  /// Whether a ballot of this node was drawn in its present run.
  public boolean isOfThisRun(Ballot ballot) {
    return ballot.draw() >>> COUNTER_BITS == run;
  }

  /// A number that is unique among all draws of this node, in all its runs.
  public long number() {
    return run << COUNTER_BITS | ++counter;
  }

  /// Draws a new ballot above `floor`. If the floor is far in the future, only this ballot is
  /// raised above it. The clock stays, so that one key with a wrong timestamp does not affect the
  /// others.
  ///
  /// @param epoch the partition's epoch
  /// @param floor the highest known ballot that the new one must exceed
  public Ballot draw(long epoch, Ballot floor, Now now) {
    HybridTimestamp at = tick(now);
    if (floor.epoch() == epoch && floor.at().compareTo(at) >= 0) {
      at = floor.at().next();
      follow(at, now);
    }
    return new Ballot(epoch, at, node, number());
  }

  /// Follows the timestamp of a peer's packet, unless it is too far ahead.
  public void follow(HybridTimestamp heard, Now now) {
    if (!isAhead(heard, now)) {
      last = last.max(heard);
    }
  }

  private boolean isAhead(HybridTimestamp time, Now now) {
    return time.millis() > wallMillis(now) + MAX_AHEAD_MILLIS;
  }
}
