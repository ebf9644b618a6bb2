package io.trefoil.core.register.protocol;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.DedupState;
import io.trefoil.core.model.Record;

/// The new state of a register that a proposer asks the voters to accept. The record and the dedup
/// state are accepted together, so a change is never stored without its receipt.
///
/// @param isRepair whether it comes from a repair instead of a client's operation. A voter reports
///   a repair to watchers even if it already holds the record's version
public record Proposal(Ballot ballot, Record record, DedupState dedupState, boolean isRepair) {

  /// The size in bytes of the value and a decision, plus the replies in the dedup state.
  public int payloadBytes() {
    return record.payloadBytes() + dedupState.replyBytes();
  }
}
