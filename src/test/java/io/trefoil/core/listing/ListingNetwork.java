package io.trefoil.core.listing;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.listing.protocol.ListingAlarm;
import io.trefoil.core.listing.protocol.ListingMessage;
import io.trefoil.core.model.table.ViewWrite;
import io.trefoil.core.operation.Outcome;
import java.util.Optional;

/// Listing machines with registers in memory, four partitions, and links between them.
final class ListingNetwork
    extends TableNetwork<ListingMessage, ListingAlarm, ViewWrite, ListingMachine> {

  ListingNetwork(long seed, int nodes) {
    super(seed, nodes);
    for (int node = 1; node <= nodes; node++) {
      add(new Site(node));
    }
  }

  Site site(int node) {
    return (Site) tableHost(node);
  }

  /// The outcome of a request; empty if it has none yet.
  Optional<Outcome> outcome(long number) {
    return Optional.ofNullable(outcomes.get(number));
  }

  final class Site extends TableHost {
    Site(int number) {
      super(number);
    }

    @Override
    protected ListingMachine boot() {
      return new ListingMachine(runs, this, this, this, new HybridClock(id, runs), rules);
    }
  }
}
