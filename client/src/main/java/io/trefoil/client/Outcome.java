package io.trefoil.client;

/**
 * How an {@link Operation} ended: {@link Done}, {@link Refused}, {@link NotDone} or {@link
 * Unknown}. The last three correspond to the subclasses of {@link TrefoilException}.
 *
 * @param <T> the result of the operation if it was done
 */
public sealed interface Outcome<T> {

  /**
   * Returns the result of the operation.
   *
   * @throws TrefoilException if the outcome is not {@link Done}
   */
  T orThrow();

  /**
   * The operation was done.
   *
   * @param value the operation's result
   * @param answer the HTTP answer; in a batch or a transaction, the answer to the whole request
   */
  record Done<T>(T value, Response answer) implements Outcome<T> {
    @Override
    public T orThrow() {
      return value;
    }
  }

  /** The operation was refused or not done, or its outcome is unknown. */
  sealed interface Failed<T> extends Outcome<T> {
    /** The cause: its name such as {@code not-found}, the HTTP status, and the node. */
    RequestProblem problem();

    @Override
    default T orThrow() {
      throw TrefoilException.of(problem());
    }

    /** Creates the outcome that matches the problem's {@link RequestProblem#outcome}. */
    static <T> Failed<T> of(RequestProblem problem) {
      return switch (problem.outcome()) {
        case REFUSED -> new Refused<>(problem);
        case NONE -> new NotDone<>(problem);
        case UNKNOWN -> new Unknown<>(problem);
      };
    }
  }

  /** A condition did not hold, or the key has no value ({@code not-found}). */
  record Refused<T>(RequestProblem problem) implements Failed<T> {}

  /** The operation was not done, and never will be. It is safe to run it again. */
  record NotDone<T>(RequestProblem problem) implements Failed<T> {}

  /** The write may or may not have been done; see {@link UnknownOutcomeException}. */
  record Unknown<T>(RequestProblem problem) implements Failed<T> {}
}
