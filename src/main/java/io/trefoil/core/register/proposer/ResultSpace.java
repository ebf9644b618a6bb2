package io.trefoil.core.register.proposer;

import io.trefoil.core.model.DedupState;

/// The room that is left for results in a key's dedup state. The whole state travels in one packet,
/// so a round must stop adding results before the state outgrows a packet.
final class ResultSpace {

  private static final int MAX_RESULTS = 8_192;

  private int freeResults;
  private int freeReplyBytes;

  /// @param results how many results the state holds already
  /// @param replyBytes the size of their replies
  ResultSpace(int results, int replyBytes) {
    this.freeResults = MAX_RESULTS - results;
    this.freeReplyBytes = DedupState.MAX_REPLY_BYTES - replyBytes;
  }

  /// Counts one more result, and says whether there was room for it.
  boolean takeResult() {
    return freeResults-- > 0;
  }

  /// Whether a reply of this size fits. A short one always does, so that a key whose state is full
  /// of large replies still takes ordinary writes.
  boolean fitsReply(int bytes) {
    return bytes <= Math.max(DedupState.SHORT_REPLY_BYTES, freeReplyBytes);
  }

  void takeReply(int bytes) {
    freeReplyBytes -= bytes;
  }
}
