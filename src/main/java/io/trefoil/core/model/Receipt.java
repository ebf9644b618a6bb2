package io.trefoil.core.model;

import java.util.List;

/// Records the last batch of one coordinator and [Lane] that was applied to a key. A proposer that
/// gets the same batch again returns these results instead of applying it twice
/// (`Rule.KEEP_RECEIPTS`).
///
/// Source: Lee et al., Implementing Linearizability at Large Scale and Low Latency (RIFL), 2015.
///
/// @param batch the number of the batch. A coordinator's numbers rise, also across restarts
/// @param untilMillis until when the coordinator may still ask for the results, in milliseconds
///   since 1970
/// @param results one for each change that was applied, in the order of the batch. If the list is
///   shorter than the batch, the remaining changes were not applied, and never will be under this
///   batch number
/// @param kinds the kind of each applied change, for the voters' operation logs
public record Receipt(
    NodeId coordinator,
    Lane lane,
    long batch,
    long untilMillis,
    List<ChangeResult> results,
    List<OperationKind> kinds) {

  private static final int LARGE_BYTES = 4 << 10;

  /// Whether the batch came from this coordinator, in this lane.
  public boolean isFrom(NodeId sender, Lane in) {
    return lane == in && coordinator.equals(sender);
  }

  /// Whether the replies in these results exceed 4 KiB, which is worth an extra round to remove
  /// them from the disks.
  public static boolean areLarge(List<ChangeResult> results) {
    return ChangeResult.replyBytes(results) > LARGE_BYTES;
  }

  /// What remains of this receipt once its coordinator has released it. The new receipt has no
  /// results, but still keeps every batch before `laterBatch` from being applied.
  public Receipt releasedBy(long laterBatch) {
    return new Receipt(coordinator, lane, laterBatch - 1, untilMillis, List.of(), List.of());
  }
}
