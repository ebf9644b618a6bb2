package io.trefoil.core.stabilization.client;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.pacing.WorkKind;
import io.trefoil.core.stabilization.copy.SyncState;
import io.trefoil.core.stabilization.protocol.BucketSums;
import io.trefoil.core.stabilization.protocol.StabilizationTurn;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// One comparison of a local replica with a source's, and the copying of what is missing.
final class SyncSession {

  /// That of its present comparison, so that no late answer to an earlier one counts.
  long number;

  final SyncState state;
  final NodeId source;
  final WorkKind kind;
  final Difference difference = new Difference();
  Step step;
  final long begunNanos;
  long sinceNanos;
  int repeats;

  /// The source's run at its first answer; 0 before.
  long sourceRun;

  /// Whether it has read the whole replica.
  boolean hasReadAll;

  /// How many writes of the replica had begun before this session.
  final long writesBefore;

  /// Whether it has asked for a page which is not durable yet.
  boolean hasPage;

  /// The step that a session has reached.
  sealed interface Step {

    /// The local replica is being read.
    record Reading() implements Step {}

    /// The source was asked for its sums.
    record Comparing(BucketSums sums, List<Key> without) implements Step {}

    /// The source was asked for a page, or will be when the budget allows it.
    ///
    /// @param mask the buckets that differ
    /// @param after the page begins behind this key
    /// @param keys if there are any, only these are fetched
    record Fetching(long mask, Optional<Key> after, List<Key> keys) implements Step {}

    /// The received registers are being made durable.
    ///
    /// @param requestId the number under which their durability is reported
    /// @param then what the session does next
    record Installing(long requestId, Consumer<StabilizationTurn> then) implements Step {}
  }

  SyncSession(
      long number,
      SyncState state,
      NodeId source,
      WorkKind kind,
      long writesBefore,
      long begunNanos) {
    this.step = new Step.Reading();
    this.writesBefore = writesBefore;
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

  /// Whether the session waits for that request id.
  boolean isInstalling(long requestId) {
    return step instanceof Step.Installing(long own, _) && own == requestId;
  }
}
