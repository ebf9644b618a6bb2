package io.trefoil.client;

import io.trefoil.client.http.Answer;
import io.trefoil.client.http.RequestProblem;

/**
 * How an {@link Operation} ended, as a value.
 *
 * @param <T> its result if it was done
 */
public sealed interface Outcome<T> {

  /**
   * The result.
   *
   * @throws TrefoilException unless it was done
   */
  T orThrow();

  /**
   * It was done.
   *
   * @param answer the HTTP answer that said so
   */
  record Done<T>(T value, Answer.Done answer) implements Outcome<T> {
    @Override
    public T orThrow() {
      return value;
    }
  }

  /** Any other outcome. */
  sealed interface Failed<T> extends Outcome<T> {
    /** The cause. */
    RequestProblem problem();

    @Override
    default T orThrow() {
      throw TrefoilException.of(problem());
    }

    /** The outcome of a problem. */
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

  /** Nothing was done, and nothing will be. */
  record NotDone<T>(RequestProblem problem) implements Failed<T> {}

  /** It may or may not have been done. */
  record Unknown<T>(RequestProblem problem) implements Failed<T> {}
}
