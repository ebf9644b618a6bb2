package io.trefoil.client.http;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** Takes the server-sent events of {@link Transport#follow}. */
@FunctionalInterface
public interface EventListener {

  /** Takes one event. Returning false ends the stream. */
  boolean onEvent(String name, ObjectNode data);

  /** No node sends events. It is told once, and the nodes are asked on. */
  default void onOutage(RequestProblem cause) {}

  /** A node sends events again after an outage. */
  default void onRecovery() {}
}
