package io.trefoil.core.register.protocol;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.DedupState;
import io.trefoil.core.model.Record;

/// What the voters of a key are asked to accept.
///
/// @param isRepair whether it was made so that all voters hold, and tell watchers, the same
public record Proposal(Ballot ballot, Record record, DedupState dedupState, boolean isRepair) {

  /// The size of its value and its replies.
  public int payloadBytes() {
    return record.valueBytes() + dedupState.replyBytes();
  }
}
