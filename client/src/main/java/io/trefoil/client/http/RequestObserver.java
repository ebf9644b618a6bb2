package io.trefoil.client.http;

import java.time.Duration;

/** Is told of every request of a client, for metrics. The streams of watches are not included. */
@FunctionalInterface
public interface RequestObserver {
  /** Ignores all requests. */
  RequestObserver NONE = (call, answer, time) -> {};

  /**
   * Called on the request's thread after its last attempt. It must neither block nor throw.
   *
   * @param time how long all attempts took together
   */
  void onAnswer(HttpCall call, Answer answer, Duration time);
}
