package io.trefoil.core.node;

import io.trefoil.core.broadcast.protocol.BroadcastMessage;
import io.trefoil.core.listing.protocol.ListingMessage;
import io.trefoil.core.map.protocol.MapMessage;
import io.trefoil.core.membership.protocol.MembershipMessage;
import io.trefoil.core.model.report.ReportMessage;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.core.snapshot.protocol.SnapshotMessage;
import io.trefoil.core.stabilization.protocol.StabilizationMessage;
import io.trefoil.core.watch.protocol.WatchMessage;

/// A message of one of the protocols.
public sealed interface Message {

  /// Whether it may tell what the sender's replicas have accepted. From such messages, somebody
  /// could learn that a write is chosen.
  default boolean showsVotes() {
    return switch (this) {
      case OfRegister(var inner) ->
          inner instanceof RegisterMessage.Answer
              || inner instanceof RegisterMessage.Vote
              || inner instanceof RegisterMessage.Ingested;
      case OfStabilization _, OfListing _, OfWatch _ -> true;
      case OfMembership _, OfMap _, OfSnapshot _, OfBroadcast _, OfReport _ -> false;
    };
  }

  /// Which nodes are alive.
  record OfMembership(MembershipMessage message) implements Message {}

  /// Which nodes vote for which partition.
  record OfMap(MapMessage message) implements Message {}

  /// Reads and writes of keys.
  record OfRegister(RegisterMessage message) implements Message {}

  /// Comparing and completing replicas.
  record OfStabilization(StabilizationMessage message) implements Message {}

  /// Listing keys.
  record OfListing(ListingMessage message) implements Message {}

  /// Taking and reading snapshots.
  record OfSnapshot(SnapshotMessage message) implements Message {}

  /// Following changes.
  record OfWatch(WatchMessage message) implements Message {}

  /// Statistics and timelines for people. Only the hosts send and receive these; no machine does.
  record OfReport(ReportMessage message) implements Message {}

  /// A message of a broadcast.
  record OfBroadcast(BroadcastMessage message) implements Message {}
}
