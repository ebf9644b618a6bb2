package io.trefoil.client;

/**
 * An operation because of which a transaction was refused.
 *
 * @param index its position in the transaction, from 0
 * @param problem the cause, with a name such as {@code already-exists} or {@code out-of-bounds}
 */
public record FailedOperation(int index, String key, RequestProblem problem) {}
