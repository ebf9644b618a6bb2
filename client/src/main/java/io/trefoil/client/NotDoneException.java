package io.trefoil.client;

import io.trefoil.client.http.RequestProblem;

/** Nothing was done, and nothing will be. It is safe to call again. */
public final class NotDoneException extends TrefoilException {
  private static final long serialVersionUID = 1;

  NotDoneException(RequestProblem problem) {
    super(problem);
  }

  /**
   * Whether a later call may succeed. Not so after a wrong request or token, an interrupt, or
   * closing.
   */
  public boolean isWorthRepeating() {
    return problem().isWorthRepeating();
  }
}
