package io.trefoil.client;

/**
 * An operation did not succeed. The subclass says what is known: it was refused ({@link
 * RefusedException}), it was not done ({@link NotDoneException}), or its outcome is unknown ({@link
 * UnknownOutcomeException}). The client has already retried it as far as that is safe.
 */
public abstract sealed class TrefoilException extends RuntimeException
    permits RefusedException, NotDoneException, UnknownOutcomeException {
  private static final long serialVersionUID = 1;

  private final transient RequestProblem problem;

  TrefoilException(RequestProblem problem) {
    super(problem.message());
    this.problem = problem;
  }

  /** Creates the subclass that matches the problem's {@link RequestProblem#outcome}. */
  public static TrefoilException of(RequestProblem problem) {
    return switch (problem.outcome()) {
      case REFUSED -> new RefusedException(problem);
      case NONE -> new NotDoneException(problem);
      case UNKNOWN -> new UnknownOutcomeException(problem);
    };
  }

  /** The cause: its name such as {@code quorum-unavailable}, the HTTP status, and the node. */
  public RequestProblem problem() {
    return problem;
  }
}
