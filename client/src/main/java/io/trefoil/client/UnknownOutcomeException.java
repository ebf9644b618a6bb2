package io.trefoil.client;

/**
 * A write may or may not have been done, for example because the timeout ended before its answer
 * arrived. Read the key to learn its state. Calling again could do the write twice, unless both
 * calls have the same {@link WriteOptions#idempotencyKey}.
 */
public final class UnknownOutcomeException extends TrefoilException {
  private static final long serialVersionUID = 1;

  UnknownOutcomeException(RequestProblem problem) {
    super(problem);
  }
}
