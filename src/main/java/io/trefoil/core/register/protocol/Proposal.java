package io.trefoil.core.register.protocol;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Ledger;
import io.trefoil.core.model.Record;
import io.trefoil.core.operation.OperationKind;
import java.util.List;

/// What the voters of a key are asked to accept.
///
/// @param served the changes of clients that led to it, for the operation logs of the voters
/// @param isRepair whether it was made so that all voters hold, and tell watchers, the same
public record Proposal(
    Ballot ballot, Record record, Ledger ledger, List<Served> served, boolean isRepair) {

  /// One change, and whether it was done.
  public record Served(OperationKind kind, boolean success) {}
}
