package io.trefoil.service.problem;

/// Ends the handling of a request with a problem, which the client gets as the answer. It has no
/// stack trace, because its cause is the request and not the program.
public final class ProblemException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final transient Problem problem;

  /// An exception with this problem.
  public ProblemException(Problem problem) {
    super(problem.detail(), null, false, false);
    this.problem = problem;
  }

  /// The request is malformed.
  ///
  /// @param detail a message that says what is wrong
  public static ProblemException badRequest(String detail) {
    return new ProblemException(Problem.of(ProblemKind.BAD_REQUEST, detail));
  }

  /// The key is invalid.
  ///
  /// @param detail a message that says what is wrong
  public static ProblemException badKey(String detail) {
    return new ProblemException(Problem.of(ProblemKind.BAD_KEY, detail));
  }

  /// A limit is reached, and nothing was done.
  public static ProblemException overloaded(String detail) {
    return new ProblemException(Problem.of(ProblemKind.OVERLOADED, detail));
  }

  /// The problem.
  public Problem problem() {
    return problem;
  }
}
