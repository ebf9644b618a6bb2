package io.trefoil.core.clock;

import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.NodeId;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/// The source of a node's timestamps and ballots.
///
/// Timestamps follow the cluster's time, the median of the nodes' wall clocks. They also follow the
/// timestamps of other nodes, if these are at most [#MAX_AHEAD_MILLIS] ahead: a clock far in the
/// future must not move the others.
///
/// Ballots are unique whatever the clock does. Each contains a draw that is never repeated: the
/// node's run, which is on disk before the first packet is sent, and a counter. So the clock may be
/// set back.
public final class HybridClock {

  /// How far ahead another node's time may be to be followed.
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

  /// The same without some rules of the protocols.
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

  /// A map is in force. The only member of a cluster goes by its own clock.
  public void mapAdopted(List<NodeId> members) {
    median.keep(
        members.equals(List.of(node)) ? MedianClock.Company.NONE : MedianClock.Company.PEERS);
  }

  /// How far the last [#wallMillis] may be from the median, in milliseconds. As long as no clock is
  /// set, this is at most the round-trip time to most peers, under any load. A node that has just
  /// started has heard no peer yet: then this is the median of one clock.
  public long errorMillis() {
    return median.errorMillis();
  }

  /// How far the local wall clock is ahead of the cluster's time, in milliseconds.
  public long skewMillis() {
    return median.skewMillis();
  }

  /// The local clock's error, if it changed much since it was last returned: 0 when the clock is
  /// right again.
  public OptionalLong takeSkewChange() {
    long skew = skewMillis();
    boolean right = Math.abs(skew) < REPORT_THRESHOLD_MILLIS / 2;
    if (Math.abs(skew - toldSkew) < REPORT_THRESHOLD_MILLIS && !(right && toldSkew != 0)) {
      return OptionalLong.empty();
    }
    toldSkew = right ? 0 : skew;
    return OptionalLong.of(toldSkew);
  }

  /// What the header of a packet to a peer says about clocks.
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

  /// A timestamp above all that this clock has returned or followed, unless the wall clock was set
  /// back since.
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

  /// A new ballot above `floor`. A floor far in the future raises this ballot, but not the clock.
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
