package io.trefoil.core.model;

/// How a change with an Idempotency-Key ended.
///
/// @param idempotency 64-bit hash of the caller's name and the Idempotency-Key; never 0
/// @param fingerprint 64-bit hash of what was asked for
/// @param untilMillis how long it is kept at least, in milliseconds since 1970
public record StoredOutcome(
    long idempotency, long fingerprint, long untilMillis, ChangeResult result) {}
