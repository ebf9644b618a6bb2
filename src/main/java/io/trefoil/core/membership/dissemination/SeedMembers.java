package io.trefoil.core.membership.dissemination;

import io.trefoil.core.membership.protocol.Claim;
import io.trefoil.core.membership.protocol.MembershipMessage;
import io.trefoil.core.membership.protocol.MembershipTurn;
import io.trefoil.core.membership.state.MemberTable;
import io.trefoil.core.membership.state.SwimContext;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Stream;

/// The configured seed addresses, as last resolved, and the nodes found there. One address may be
/// this node's own; the node then notices its own id and ignores the seed. Also the addresses of
/// the cluster map, where other members may be found when all seeds are away.
public final class SeedMembers {

  private static final int MAX_JOINS = 64;

  private final SwimContext context;
  private final Map<Address, NodeId> found = new LinkedHashMap<>();
  private final SequencedMap<Long, Address> joins = new LinkedHashMap<>();
  private List<Address> addresses = List.of();
  private List<Address> mapped = List.of();

  public SeedMembers(SwimContext context) {
    this.context = context;
  }

  /// The seed names were resolved again.
  public void resolved(List<Address> seeds) {
    Address own = context.ownClaim.claim().metadata().address();
    addresses = seeds.stream().distinct().filter(a -> !a.equals(own)).toList();
    found.keySet().removeIf(at -> !addresses.contains(at) && !mapped.contains(at));
  }

  /// A cluster map came into force that has these addresses.
  public void mapped(List<Address> members) {
    mapped = members;
  }

  /// The seeds at which neither this node nor a live member was found.
  List<Address> unknown() {
    return addresses.stream().filter(this::isUnknown).toList();
  }

  /// The same with the addresses of the map: where another member may be.
  List<Address> unknownAnywhere() {
    Address own = context.ownClaim.claim().metadata().address();
    return Stream.concat(addresses.stream(), mapped.stream())
        .distinct()
        .filter(address -> !address.equals(own) && isUnknown(address))
        .toList();
  }

  private boolean isUnknown(Address address) {
    NodeId node = found.get(address);
    return node == null || !context.table.isLive(node);
  }

  /// Asks the node at a seed's address to admit this node.
  void join(Address seed, MembershipTurn turn) {
    if (joins.size() >= MAX_JOINS) {
      joins.pollFirstEntry();
    }
    long number = context.nextNumber();
    joins.put(number, seed);
    turn.send(Peer.at(seed), new MembershipMessage.Join(number, context.ownClaim.claim()));
  }

  /// A node answered a join request.
  ///
  /// @return false if there was no such request
  public boolean answered(long number, NodeId by) {
    Address seed = joins.remove(number);
    if (seed != null) {
      found.put(seed, by);
    }
    return seed != null;
  }

  /// Whether a live member has the seed's address. Looks through all members.
  boolean isMember(Address seed) {
    for (Claim claim : context.table.all()) {
      if (!MemberTable.isDeadOrLeft(claim.state()) && claim.metadata().address().equals(seed)) {
        found.put(seed, claim.subject());
        return true;
      }
    }
    return false;
  }
}
