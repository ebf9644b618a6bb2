package io.trefoil.client;

import io.trefoil.client.http.RequestProblem;
import java.util.Optional;

/**
 * The key's current state does not allow the operation: a condition did not hold, or the key has no
 * suitable value. Nothing was changed, and a retry gets the same answer until the key changes.
 * Reusing an Idempotency-Key for a different write is refused, too.
 */
public final class RefusedException extends TrefoilException {
  private static final long serialVersionUID = 1;

  RefusedException(RequestProblem problem) {
    super(problem);
  }

  /** The version that the key had; empty if it had no value, or the node did not say. */
  public Optional<String> currentVersion() {
    return Optional.ofNullable(problem().document().path("version").textValue());
  }
}
