package io.trefoil.service.problem;

import java.util.Set;

/// Ends the handling of a request with a problem, which the client gets as the answer. It has no
/// stack trace, because its cause is the request and not the program.
public final class ProblemException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private static final Set<ProblemKind> LIMITS =
      Set.of(ProblemKind.OVERLOADED, ProblemKind.VALUE_TOO_LARGE, ProblemKind.DISK_FULL);

  private final transient Problem problem;
  private final boolean isOfLimit;

  /// An exception with this problem.
  public ProblemException(Problem problem) {
    this(problem, LIMITS.contains(problem.kind()));
  }

  private ProblemException(Problem problem, boolean isOfLimit) {
    super(problem.detail(), null, false, false);
    this.problem = problem;
    this.isOfLimit = isOfLimit;
  }

  /// The request has more of something than a limit allows, which makes it invalid.
  public static ProblemException tooMany(String detail) {
    return new ProblemException(Problem.of(ProblemKind.BAD_REQUEST, detail), true);
  }

  /// Whether a limit of size, rate, memory or disk space is the cause.
  public boolean isOfLimit() {
    return isOfLimit;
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
