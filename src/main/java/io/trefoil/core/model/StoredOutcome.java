package io.trefoil.core.model;

import java.util.Collection;

/// An idempotency record: the result of a change that had an Idempotency-Key. A retry with the same
/// Idempotency-Key gets this result instead of being applied.
///
/// @param idempotency a 64-bit hash of the caller's name and the Idempotency-Key; never 0
/// @param fingerprint a 64-bit hash of the request, which tells a retry from a different request
///   with the same Idempotency-Key
/// @param untilMillis the record is kept at least until this cluster time, in milliseconds since
///   1970
public record StoredOutcome(
    long idempotency, long fingerprint, long untilMillis, ChangeResult result) {
  /// The result for a request with the same Idempotency-Key: the stored one if the request has the
  /// same fingerprint, and otherwise an error.
  public ChangeResult replayFor(long other) {
    return fingerprint == other
        ? result
        : new ChangeResult.Invalid(ChangeResult.Cause.IDEMPOTENCY_KEY_REUSED);
  }

  /// The total size of the replies in some records, in bytes.
  public static int replyBytes(Collection<StoredOutcome> outcomes) {
    int bytes = 0;
    for (StoredOutcome each : outcomes) {
      bytes += each.result.replyBytes();
    }
    return bytes;
  }

  /// Stands in for the large outcome of a transaction in an answer that has no room for it. It
  /// still shows that the Idempotency-Key was used, and by which request.
  public StoredOutcome withheld() {
    return new StoredOutcome(
        idempotency,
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
