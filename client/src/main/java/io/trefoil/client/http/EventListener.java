package io.trefoil.client.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.client.RequestProblem;

/** Receives the server-sent events of {@link Transport#follow}, on the thread that called it. */
@FunctionalInterface
public interface EventListener {

  /**
   * Receives one event.
   *
   * @param name the event's type, such as {@code put}
   * @param data the event's JSON object
   * @return false to end the stream
   */
  boolean onEvent(String name, ObjectNode data);

  /** Called once when no node can serve the stream. The client keeps trying. */
  default void onOutage(RequestProblem cause) {}

  /** A node sends events again after an outage. */
  default void onRecovery() {}
}
