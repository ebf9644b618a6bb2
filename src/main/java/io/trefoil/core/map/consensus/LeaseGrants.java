package io.trefoil.core.map.consensus;

import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.ring.ReplicaSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.IntStream;

/// The leases that this council member has granted, and how they limit its votes.
///
/// ## Why old voters do not vote after a forced map
///
/// Ordinary changes need no leases, because old and new quorums overlap. A forced replica set is
/// different: its survivor goes on without a quorum of the old voters. These may be alive on the
/// other side of a broken network, and form a quorum there. So a node votes only while it holds a
/// lease: a majority of the council of *its own* map has granted it, and it has not ended, counted
/// from the node's request. Let map f+1 force voter E out, and let E use map r <= f.
///
/// *The council is the same from r to f.* A majority accepted f+1. Each of these members had
/// granted E no lease for one lease time (`Rule.OUTLAST_LEASES`), and grants none until f+1 is
/// decided. After that it grants leases only to nodes that use f+1 or a later map
/// (`LeaseGrantsTest.afterAForcedMapOnlyNodesThatAdoptedItGetALease`). Every majority that E could
/// count contains one of these members. So E holds no lease from the decision on.
///
/// *The council at r is another one.* Take the last map k+1 before f+1 that changed the council, r
/// <= k. A majority of the council of k accepted k+1, and from then on granted no leases to nodes
/// that use an earlier map. Members of the new council accept a forced map only after their own map
/// has been in force for one lease time
/// (`LeaseGrantsTest.aNewCouncilGrantsOnlyToNodesWithItsMapAndWaitsOneLease`). By then all earlier
/// leases of E have ended.
///
/// A member that has just started does not know its earlier grants, so it also waits for one lease
/// time (`LeaseGrantsTest.aMemberThatHasJustStartedWaitsOneLeaseBeforeItForces`).
///
/// A member waits for a quarter longer than a lease, because its clock may be faster than that of
/// the node ([Now#longestElsewhere]).
public final class LeaseGrants {

  private final long leaseNanos;
  private final Set<Rule> rules;

  /// When each node last got a lease, the earliest first.
  private final SequencedMap<NodeId, Long> granted = new LinkedHashMap<>();

  private Optional<ClusterMap> map = Optional.empty();

  /// The first epoch, as far as this node knows, of the present council, and the time since when it
  /// is in force here, on the monotonic clock.
  private long councilEpoch;

  private long councilSinceNanos;

  /// The voters that a proposed map would force out, and the time of the last request to accept it.
  /// They get no lease meanwhile.
  private List<NodeId> excluded = List.of();

  private long excludedNanos;

  /// The last epoch in which a replica set was forced.
  private long forcedEpoch;

  public LeaseGrants(MapPolicy policy, Set<Rule> rules) {
    this.rules = rules;
    leaseNanos = policy.lease().toNanos();
  }

  /// A map came into force, or was in force when this node started. Between two maps that do not
  /// follow each other, there may have been another council.
  public void inForce(ClusterMap next, long nanos) {
    if (map.filter(last -> isSucceededBy(last, next)).isEmpty()) {
      councilEpoch = next.epoch();
      councilSinceNanos = nanos;
    }
    forcedEpoch = next.replicaSets().stream().mapToLong(ReplicaSet::forced).max().orElse(0);
    excluded = List.of();
    map = Optional.of(next);
  }

  private static boolean isSucceededBy(ClusterMap last, ClusterMap next) {
    return last.epoch() + 1 == next.epoch() && last.council().equals(next.council());
  }

  /// Removes the grants that have ended.
  public void forgetLapsed(long nanos) {
    while (!granted.isEmpty() && isOver(granted.firstEntry().getValue(), nanos)) {
      granted.pollFirstEntry();
    }
  }

  /// The number of nodes that may hold a lease from this member.
  int size() {
    return granted.size();
  }

  /// Grants a lease, unless a rule forbids it.
  ///
  /// @param epoch the epoch of the node's map
  /// @param undecided the map that this member has accepted, if it may still be undecided
  /// @return whether the lease is granted
  public boolean grant(NodeId node, long epoch, Optional<ClusterMap> undecided, long nanos) {
    boolean withheld =
        epoch < councilEpoch
            || epoch < forcedEpoch
            || isExcluded(node, nanos)
            || undecided.filter(this::mustOutlastLeases).isPresent();
    if (!withheld) {
      granted.putLast(node, nanos);
    }
    return !withheld;
  }

  /// Whether leases allow this member to accept a map now. If not, the voters that the map would
  /// force out get no lease while the proposal is repeated. So their leases end, and the map can be
  /// accepted.
  boolean permit(ClusterMap next, long nanos) {
    var out = forcedOut(next);
    if (out.isEmpty() || areSilent(out, nanos)) {
      return true;
    }
    excluded = out;
    excludedNanos = nanos;
    return false;
  }

  private boolean isExcluded(NodeId node, long nanos) {
    return excluded.contains(node) && nanos - excludedNanos < leaseNanos / 4;
  }

  /// Whether a partition may be forced to go on without these nodes: they certainly hold no lease
  /// from this member, not even one from before its restart.
  public boolean areSilent(Collection<NodeId> nodes, long nanos) {
    return !rules.contains(Rule.OUTLAST_LEASES) || haveLapsed(nodes, nanos);
  }

  /// Whether a node certainly holds no lease from this member, not even one that was granted before
  /// this member restarted.
  public boolean hasLapsed(NodeId node, long nanos) {
    return haveLapsed(List.of(node), nanos);
  }

  private boolean haveLapsed(Collection<NodeId> nodes, long nanos) {
    return isOver(councilSinceNanos, nanos)
        && nodes.stream().allMatch(n -> !granted.containsKey(n) || isOver(granted.get(n), nanos));
  }

  private boolean isOver(long sinceNanos, long nanos) {
    return nanos - sinceNanos > Now.longestElsewhere(leaseNanos);
  }

  /// Whether all leases under the map in force must end before this map may be decided.
  private boolean mustOutlastLeases(ClusterMap next) {
    boolean sameCouncil = map.map(ClusterMap::council).filter(next.council()::equals).isPresent();
    return !sameCouncil || !forcedOut(next).isEmpty();
  }

  /// The voters that a map leaves behind although they had a quorum.
  private List<NodeId> forcedOut(ClusterMap next) {
    var before = map.orElseThrow().replicaSets();
    return IntStream.range(0, before.size())
        .filter(p -> next.replicaSet(p).forced() > before.get(p).forced())
        .boxed()
        .flatMap(
            p -> before.get(p).old().stream().filter(n -> !next.replicaSet(p).old().contains(n)))
        .distinct()
        .toList();
  }
}
