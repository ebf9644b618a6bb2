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

/// The state of one session, in which this node syncs its replica of a partition with one source.
/// [SyncClient] drives it. Times are on the monotonic clock.
final class SyncSession {

  /// The number of the current comparison. Answers with another number are ignored.
  long number;

  final SyncState state;
  final NodeId source;
  final WorkKind kind;
  final Difference difference = new Difference();
  Step step;

  /// When the session was opened.
  final long begunNanos;

  /// When the current step began.
  long sinceNanos;

  /// How often the current step has timed out.
  int repeats;

  /// The source's run in its first answer; 0 until then. A later run is not recorded, so that a
  /// restart during the session is still noticed as one.
  long sourceRun;

  /// Whether this session has computed the local checksums from a scan of the whole replica.
  boolean hasReadAll;

  /// The number of writes to the replica that had begun when the session was opened.
  final long writesBefore;

  /// Whether a page has been requested and is not durable yet, so that it counts toward the memory
  /// limit.
  boolean hasPage;

  /// What a session is waiting for.
  sealed interface Step {

    /// The local disk, which is reading for the checksums.
    record Reading() implements Step {}

    /// The source's checksums.
    ///
    /// @param sums the local checksums that were sent
    /// @param without the keys that are left out of both sides' checksums
    record Comparing(BucketSums sums, List<Key> without) implements Step {}

    /// A page from the source, or the permission to request it.
    ///
    /// @param mask the buckets that differ
    /// @param after the page begins after this key; empty for the first page
    /// @param keys if not empty, only these keys are fetched
    record Fetching(long mask, Optional<Key> after, List<Key> keys) implements Step {

      /// Whether the source has to scan its replica for this page.
      boolean isScan() {
        return keys.isEmpty() && mask != BucketSums.IDEMPOTENCY_ROWS;
      }
    }

    /// The local disk, which is making a page durable.
    ///
    /// @param requestId the id under which the register machine reports that the page is durable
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

  /// Starts the next step, with a fresh timeout.
  void enter(Step next, StabilizationTurn turn) {
    step = next;
    sinceNanos = turn.nanos();
    repeats = 0;
  }

  /// Whether the current step goes through a whole replica, here or at the source.
  boolean isScanning() {
    return step instanceof Step.Reading && hasReadAll
        || step instanceof Step.Fetching fetching && fetching.isScan();
  }

  /// Whether the session is waiting for the page with this request id to become durable.
  boolean isInstalling(long requestId) {
    return step instanceof Step.Installing(long own, _) && own == requestId;
  }
}
