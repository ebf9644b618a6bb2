package io.trefoil.core.node;

import io.trefoil.core.machine.Now;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.membership.Swim;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.stabilization.Stabilizer;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/// Keeps a node that has restarted or joined from being ready until it can handle its share of the
/// clients (docs/internals/overload.md). Meanwhile the node votes, and serves whoever reaches it,
/// but the other nodes deprioritize it.
///
/// The slow start ends when the host has found the node warm and the node has caught up, or when
/// its time is over. It never begins again in the same run. Founders and a sole member have none,
/// because no other node could take their clients.
///
/// A joining node warms up only after it has copied its share, because until then keys may lack a
/// replica, and the warm-up would take processors from the copy. Its time begins then.
public final class SlowStart {
  /// While clients are waiting, the limit is divided by this number.
  private static final int HASTE = 3;

  /// How many times as long as its start a process takes to warm up. Measured with half a core,
  /// with and without the AOT cache.
  private static final int WARM_UP_PER_STARTUP = 3;

  /// By this time, membership knows the other nodes.
  private static final Duration SETTLING = Duration.ofSeconds(5);

  private enum Phase {
    /// The node is new, and no map has shown yet whether it founds the cluster or joins it.
    UNDECIDED,
    /// Other nodes serve the clients, so the node may take the whole limit.
    UNHURRIED,
    /// Clients are waiting, so the [shorter limit][SlowStart#urgentLimit] applies.
    URGENT,
    OVER
  }

  private final Duration limit;
  private final Duration urgentLimit;
  private final Swim membership;
  private final Stabilizer stabilizer;

  private Phase phase;
  private boolean isWarm;
  private boolean isNeeded = true;
  private int partitionsBehind;

  /// When the node first held a lease and had its share, on the monotonic clock.
  private OptionalLong sinceNanos = OptionalLong.empty();

  /// @param limit zero for no slow start
  /// @param startup see [NodeSettings#startup]
  /// @param hasReturned whether the node was a member of a cluster of several nodes before this run
  SlowStart(
      Duration limit,
      Duration startup,
      boolean hasReturned,
      Swim membership,
      Stabilizer stabilizer) {
    this.limit = limit;
    this.urgentLimit = urgentLimit(limit, startup);
    this.membership = membership;
    this.stabilizer = stabilizer;
    enter(limit.isZero() ? Phase.OVER : hasReturned ? Phase.UNHURRIED : Phase.UNDECIDED);
  }

  /// The limit while most live members are starting, so that clients are waiting. It is a third of
  /// the usual one. But a process that was slow to start is slow to warm up too, and would fail
  /// many requests after so short a time.
  static Duration urgentLimit(Duration limit, Duration startup) {
    long needed = WARM_UP_PER_STARTUP * startup.toMillis();
    return Duration.ofMillis(Math.clamp(needed, limit.toMillis() / HASTE, limit.toMillis()));
  }

  /// Whether the node holds back now.
  public boolean isUnderWay() {
    return phase == Phase.UNHURRIED || phase == Phase.URGENT;
  }

  /// Whether the host has found that the node answers promptly.
  public boolean isWarm() {
    return isWarm;
  }

  /// How many replicas must still catch up before the slow start can end.
  public int partitionsBehind() {
    return partitionsBehind;
  }

  /// Whether the node is catching up while no client depends on its votes.
  boolean isCatchingUpAside() {
    return isUnderWay() && !isNeeded && partitionsBehind > 0;
  }

  void warmedUp() {
    isWarm = true;
  }

  /// Begins or ends the slow start. Call this a few times a second, and with each new map.
  ///
  /// @param isCopying whether the node is joining, and lacks a part of its share
  void update(ClusterMap map, boolean hasLease, boolean isCopying, Now now) {
    NodeId self = membership.self().subject();
    if (phase == Phase.OVER || map.member(self).isEmpty()) {
      return;
    }
    if (hasLease && (sinceNanos.isEmpty() || isCopying)) {
      sinceNanos = OptionalLong.of(now.nanos());
    }
    List<NodeId> members =
        map.members().stream().filter(each -> !each.status().isGone()).map(MapMember::id).toList();
    List<NodeId> live = members.stream().filter(membership::isReachable).toList();
    long ready = live.stream().filter(id -> !membership.responsivenessOf(id).isStarting()).count();
    long waited = now.nanos() - sinceNanos.orElse(now.nanos());
    boolean areClientsWaiting = 2 * ready < live.size();
    boolean isJoining = map.member(self).orElseThrow().isJoining();
    isNeeded = members.size() - ready > (Math.min(map.replication(), members.size()) - 1) / 2;
    partitionsBehind = areClientsWaiting || isJoining ? 0 : stabilizer.catchingUp();
    boolean knowsOthers = live.size() > 1 || members.size() == 1;
    boolean isAble = hasLease && isWarm && partitionsBehind == 0 && knowsOthers;
    boolean isFounder = phase == Phase.UNDECIDED && !isJoining;
    enter(isFounder || isAble ? Phase.OVER : phaseAfter(waited, areClientsWaiting));
  }

  /// The last of several nodes that start together must not fall back to the full limit.
  private Phase phaseAfter(long waitedNanos, boolean areClientsWaiting) {
    if (areClientsWaiting || phase == Phase.URGENT && waitedNanos > SETTLING.toNanos()) {
      return waitedNanos < urgentLimit.toNanos() ? Phase.URGENT : Phase.OVER;
    }
    return waitedNanos < limit.toNanos() ? Phase.UNHURRIED : Phase.OVER;
  }

  private void enter(Phase next) {
    phase = next;
    membership.describe(membership.self().metadata().responsiveness().starting(isUnderWay()));
  }
}
