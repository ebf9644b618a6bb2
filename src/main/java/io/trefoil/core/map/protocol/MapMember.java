package io.trefoil.core.map.protocol;

import io.trefoil.core.model.Address;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.ring.RingMember;

/// A node as the cluster map records it.
///
/// @param id its identity
/// @param name the operator's name for it
/// @param zone its failure domain; empty if none was named
/// @param machine the computer that it shares with others; empty if none was named
/// @param weight its share of the ring relative to others, above 0
/// @param address where its peers reached it when the map was made; membership knows later ones
/// @param status what the cluster means to do with it
/// @param isJoining whether it was added to a running cluster, and is still receiving its first
///   share of the partitions. It is not ready until the steward has ended its join
public record MapMember(
    NodeId id,
    String name,
    String zone,
    String machine,
    int weight,
    Address address,
    MemberStatus status,
    boolean isJoining) {

  /// An active member that is not joining.
  public static MapMember active(NodeId id, String name, String zone, int weight, Address address) {
    return new MapMember(id, name, zone, "", weight, address, MemberStatus.ACTIVE, false);
  }

  /// Whether an operator has given its disk up.
  public boolean isLost() {
    return status == MemberStatus.LOST;
  }

  /// The same member with another status.
  public MapMember with(MemberStatus other) {
    return new MapMember(id, name, zone, machine, weight, address, other, isJoining);
  }

  /// The same member on another machine.
  public MapMember on(String other) {
    return new MapMember(id, name, zone, other, weight, address, status, isJoining);
  }

  /// The member as the ring needs it.
  public RingMember onRing() {
    return new RingMember(id, zone, machine, weight);
  }

  /// The same member, joining or not.
  public MapMember joining(boolean value) {
    return new MapMember(id, name, zone, machine, weight, address, status, value);
  }
}
