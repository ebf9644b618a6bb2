package io.trefoil.core.listing.protocol;

import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Sink;
import io.trefoil.core.machine.Turn;
import io.trefoil.core.model.table.ViewWrite;

/// The handling of one input by the listing machine. This class only binds the type parameters of
/// [Turn], because Java has no type aliases.
public final class ListingTurn extends Turn<ListingMessage, ListingAlarm, ViewWrite> {

  public ListingTurn(Now now, Sink<ListingMessage, ListingAlarm, ViewWrite> out) {
    super(now, out);
  }
}
