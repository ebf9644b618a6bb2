package io.trefoil.core.model;

import java.util.List;

/// The last batch of a coordinator that was applied to a key.
///
/// Source: Lee et al., Implementing Linearizability at Large Scale and Low Latency (RIFL), 2015.
///
/// @param batch its number. A coordinator's numbers rise, also from one run to the next
/// @param untilMillis how long the receipt is needed, in milliseconds since 1970
/// @param results those of the batch's first changes. The others were not applied, and never will
///   be
/// @param kinds one for each result, for the operation logs of the voters
public record Receipt(
    NodeId coordinator,
    long batch,
    long untilMillis,
    List<ChangeResult> results,
    List<OperationKind> kinds) {

  private static final int LARGE_BYTES = 4 << 10;

  /// Whether the replies of these results are worth a round that removes them from the disks.
  public static boolean areLarge(List<ChangeResult> results) {
    return ChangeResult.replyBytes(results) > LARGE_BYTES;
  }

  /// What is left of it once its coordinator has gone on to a later batch: it keeps all earlier
  /// batches out, and has no results.
  public Receipt releasedBy(long laterBatch) {
    return new Receipt(coordinator, laterBatch - 1, untilMillis, List.of(), List.of());
  }
}
