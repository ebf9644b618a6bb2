package io.trefoil.client;

import java.time.Duration;
import java.util.Optional;

/** Is told of every request of a client, for metrics. The streams of watches are not included. */
@FunctionalInterface
public interface RequestObserver {
  /** Ignores all requests. */
  RequestObserver NONE = (isRead, problem, time) -> {};

  /**
   * Called on the request's thread after its last attempt. It must neither block nor throw.
   *
   * @param isRead whether the request changes nothing
   * @param problem empty if the request has succeeded
   * @param time how long all attempts took together
   */
  void onAnswer(boolean isRead, Optional<RequestProblem> problem, Duration time);
}
