package io.trefoil.client;

/**
 * The operation was not done, and never will be, so it is safe to call again. Typical causes are a
 * missing quorum, unreachable nodes, an invalid request, or a token without the needed role.
 */
public final class NotDoneException extends TrefoilException {
  private static final long serialVersionUID = 1;

  NotDoneException(RequestProblem problem) {
    super(problem);
  }

  /**
   * Whether the same call may succeed later. This is false for an invalid request or token, after
   * an interrupt, and when the client is closed.
   */
  public boolean isWorthRepeating() {
    return problem().isWorthRepeating();
  }
}
