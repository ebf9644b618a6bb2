package io.trefoil.client;

import io.trefoil.client.http.RequestProblem;

/**
 * A write may or may not have been done. Calling again could do it twice, unless both calls have
 * the same {@link WriteOptions#idempotencyKey}.
 */
public final class UnknownOutcomeException extends TrefoilException {
  private static final long serialVersionUID = 1;

  UnknownOutcomeException(RequestProblem problem) {
    super(problem);
  }
}
