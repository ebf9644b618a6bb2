package io.trefoil.core.map.council;

import io.trefoil.core.machine.Now;
import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.model.NodeId;
import java.util.List;
import java.util.TreeMap;

/// This node's lease. A node may vote while a majority of the council has granted it a lease that
/// has not ended. Each grant starts when this node sent the report, not when the answer came. So a
/// delay makes the lease shorter, never longer. [LeaseGrants] explains why leases are needed.
///
/// If the machine was suspended, its monotonic clock may have stood still, and the wall clock shows
/// that the lease has ended. Somebody may have set the wall clock back before. So the lease uses
/// the smallest lead of the wall clock over the monotonic clock since the grant, not the lead at
/// the time of the grant.
public final class Lease {

  private final long lengthNanos;
  private final TreeMap<NodeId, ReceivedGrant> grants = new TreeMap<>();

  /// @param nanos when this node asked for it
  /// @param lead the least that was seen since
  private record ReceivedGrant(long nanos, long lead) {

    long age(Now now) {
      return now.nanos() - nanos + Math.max(0, now.leadNanos() - lead);
    }
  }

  public Lease(MapPolicy policy) {
    lengthNanos = policy.lease().toNanos();
  }

  /// A council member granted a lease.
  ///
  /// @param asked when this node sent the report that was answered
  public void granted(NodeId by, Now asked) {
    ReceivedGrant next = new ReceivedGrant(asked.nanos(), asked.leadNanos());
    grants.merge(by, next, (one, other) -> one.nanos > other.nanos ? one : other);
  }

  /// Whether the lease is held now.
  ///
  /// @param council the council of the map in force here
  public boolean isHeld(List<NodeId> council, Now now) {
    int granting = 0;
    for (NodeId member : council) {
      ReceivedGrant grant = grants.get(member);
      if (grant != null && now.leadNanos() < grant.lead) {
        grant = new ReceivedGrant(grant.nanos, now.leadNanos());
        grants.put(member, grant);
      }
      if (grant != null && grant.age(now) < lengthNanos) {
        granting++;
      }
    }
    return granting * 2 > council.size();
  }
}
