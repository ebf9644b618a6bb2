package io.trefoil.client;

import io.trefoil.client.http.RequestProblem;
import java.util.Optional;

/**
 * A condition did not hold. Nothing was changed, and the answer stays the same until the data
 * changes.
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
