package io.trefoil.core.stabilization.client;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.pacing.WorkKind;
import io.trefoil.core.stabilization.copy.CopyDigest;
import io.trefoil.core.stabilization.copy.SyncState;
import io.trefoil.core.stabilization.protocol.BucketSums;
import io.trefoil.core.stabilization.protocol.StabilizationTurn;
import java.util.Optional;

/// One comparison of a local copy with a source's, and the copying of what is missing.
final class SyncSession {

  final long number;
  final SyncState state;
  final NodeId source;
  final WorkKind kind;
  Step step;
  final long begunNanos;
  long sinceNanos;
  int repeats;
  long sourceRun;

  /// How many writes of the copy had begun before this session.
  final long writesBefore;

  /// Whether it has asked for a page which is not durable yet.
  boolean hasPage;

  /// The step that a session has reached.
  sealed interface Step {

    /// The local copy is being read.
    record Reading(CopyDigest digest) implements Step {}

    /// The source was asked for its sums.
    record Comparing(BucketSums sums) implements Step {}

    /// The source was asked for a page, or will be when the budget allows it.
    ///
    /// @param mask the buckets that differ
    /// @param after the page begins behind this key
    record Fetching(long mask, Optional<Key> after) implements Step {}

    /// The received registers are being made durable.
    ///
    /// @param ticket the number under which their durability is reported
    /// @param next the key behind which the next page begins; empty if this was the last page
    record Installing(long ticket, long mask, Optional<Key> next) implements Step {}
  }

  SyncSession(
      long number,
      SyncState state,
      NodeId source,
      WorkKind kind,
      CopyDigest none,
      long begunNanos) {
    this.step = new Step.Reading(none);
    this.writesBefore = none.writes();
    this.begunNanos = begunNanos;
    this.number = number;
    this.state = state;
    this.source = source;
    this.kind = kind;
  }

  /// Goes to the next step.
  void enter(Step next, StabilizationTurn turn) {
    step = next;
    sinceNanos = turn.nanos();
    repeats = 0;
  }

  /// Whether the session waits for that ticket.
  boolean isInstalling(long ticket) {
    return step instanceof Step.Installing(long own, _, _) && own == ticket;
  }
}
