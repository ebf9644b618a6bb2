package io.trefoil.core.operation;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.table.KeyScope;
import java.util.Optional;

/// Asks for one page of the keys that have a value. The outcome is [Outcome.Listed], or
/// [Outcome.NotDone] with the reason.
///
/// @param scope the prefix or the partition to list
/// @param after the page starts after this key; empty for the first page
/// @param most the maximum number of keys on the page
/// @param timeoutMillis the time for an answer of any kind
/// @param isPartial whether partitions without a quorum are left out. Otherwise they make the
///   listing fail
public record ListRequest(
    KeyScope scope, Optional<Key> after, int most, long timeoutMillis, boolean isPartial)
    implements ClientRequest {

  /// How many listings a node works on at once. It refuses further ones as overloaded.
  public static final int MAX_CONCURRENT = 256;
}
