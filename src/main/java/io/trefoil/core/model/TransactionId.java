package io.trefoil.core.model;

import java.util.Comparator;

/// Identifies one attempt to run transactions. Ids are ordered by age, and in a conflict the older
/// attempt goes first.
///
/// @param sinceMillis when its oldest transaction arrived, in milliseconds since 1970. A retry
///   keeps this time, so every transaction becomes the oldest in the end
/// @param attempt a number that the coordinator never uses again
public record TransactionId(long sinceMillis, NodeId coordinator, long attempt)
    implements Comparable<TransactionId> {
  private static final Comparator<TransactionId> ORDER =
      Comparator.comparingLong(TransactionId::sinceMillis)
          .thenComparing(TransactionId::coordinator)
          .thenComparingLong(TransactionId::attempt);

  @Override
  public int compareTo(TransactionId other) {
    return ORDER.compare(this, other);
  }
}
