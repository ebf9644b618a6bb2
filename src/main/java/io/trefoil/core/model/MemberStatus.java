package io.trefoil.core.model;

/// What the cluster map plans for a member. The API shows the same values in lower case.
///
/// Whether the member answers at the moment is a different question: see [MemberState].
public enum MemberStatus {
  /// The member has its share of the ring.
  ACTIVE,
  /// An operator has decommissioned the member: its partitions move to other members, and then it
  /// leaves the map.
  LEAVING,
  /// The member's partitions move to other members, because it was dead for too long, or a new node
  /// has its name. It may still vote where a replica set lists it.
  EVICTED,
  /// The member is evicted, and an operator has given its disk up.
  LOST;

  /// Whether the cluster goes on without the member.
  public boolean isGone() {
    return this == EVICTED || this == LOST;
  }
}
