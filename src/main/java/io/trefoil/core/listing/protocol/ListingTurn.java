package io.trefoil.core.listing.protocol;

import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Sink;
import io.trefoil.core.machine.Turn;

/// The handling of one input by the listing machine. This class only binds the type parameters of
/// [Turn], because Java has no type aliases.
public final class ListingTurn extends Turn<ListingMessage, ListingAlarm, Void> {

  public ListingTurn(Now now, Sink<ListingMessage, ListingAlarm, Void> out) {
    super(now, out);
  }
}
