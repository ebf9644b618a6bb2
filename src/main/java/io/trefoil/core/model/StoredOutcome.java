package io.trefoil.core.model;

import java.util.Comparator;
import java.util.List;

/// An idempotency record: the result of a change that had an Idempotency-Key. A retry with the same
/// Idempotency-Key gets this result instead of being applied.
///
/// @param idempotency a 64-bit hash of the caller's name and the Idempotency-Key; never 0
/// @param sequence the number of the change in its session, up to [#MAX_SEQUENCE]; 0 for a plain
///   Idempotency-Key
/// @param fingerprint a 64-bit hash of the request, which tells a retry from a different request
///   with the same Idempotency-Key
/// @param untilMillis the record is kept at least until this cluster time, in milliseconds since
///   1970
public record StoredOutcome(
    long idempotency, long sequence, long fingerprint, long untilMillis, ChangeResult result) {
  /// The largest sequence number, which has 14 digits.
  public static final long MAX_SEQUENCE = 99_999_999_999_999L;

  /// Orders the outcomes of one Idempotency-Key, of which the greatest counts. A client may use a
  /// plain Idempotency-Key again after it has expired.
  public static final Comparator<StoredOutcome> RECENCY =
      Comparator.comparingLong(StoredOutcome::sequence)
          .thenComparingLong(StoredOutcome::untilMillis)
          .thenComparing(each -> !each.isWithheld());

  /// The total size of the replies in some records, in bytes.
  public static int replyBytes(List<StoredOutcome> outcomes) {
    int bytes = 0;
    for (int i = 0, count = outcomes.size(); i < count; i++) {
      bytes += outcomes.get(i).result.replyBytes();
    }
    return bytes;
  }

  /// Stands in for the large outcome of a transaction in an answer that has no room for it. It
  /// still shows that the Idempotency-Key was used, and by which request.
  public StoredOutcome withheld() {
    return new StoredOutcome(
        idempotency,
        sequence,
        fingerprint,
        untilMillis,
        new ChangeResult.Invalid(ChangeResult.Cause.REPLY_TOO_LARGE));
  }

  /// Whether the outcome of a transaction is [#withheld].
  public boolean isWithheld() {
    return result instanceof ChangeResult.Invalid(var cause)
        && cause == ChangeResult.Cause.REPLY_TOO_LARGE;
  }
}
