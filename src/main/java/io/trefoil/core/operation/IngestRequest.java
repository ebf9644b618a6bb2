package io.trefoil.core.operation;

import io.trefoil.core.model.InitialValue;
import java.util.List;

/// Asks a closed cluster to store a page of a restore
/// (docs/internals/transactions.md#restoring-by-pages). It ends within [#TIMEOUT_MILLIS], as
/// [Outcome.PageStored] if it has succeeded.
///
/// @param restore a random number that all pages of one restore have
/// @param values at most [#MAX_VALUES]. Within a partition, the keys of all pages must ascend. A
///   page without values only asks whether the restore is alone
public record IngestRequest(long restore, List<InitialValue> values) implements ClientRequest {

  /// The time for an answer of any kind.
  public static final long TIMEOUT_MILLIS = 10_000;

  /// With more values, a page would keep the loop of a voter busy for too long.
  public static final int MAX_VALUES = 2_000;
}
