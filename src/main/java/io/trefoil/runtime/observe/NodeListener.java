package io.trefoil.runtime.observe;

import io.opentelemetry.context.Context;
import io.trefoil.core.machine.Event;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.Source;

/// Observes what a node does: for metrics, logs, traces and events. Called on the node's event
/// loop; must not block and must not throw.
public interface NodeListener {

  /// An operation begins, with this node as its coordinator.
  ///
  /// @param number identifies the operation, as in [Event.Step]
  /// @param parent the trace that it belongs to
  default void operationBegan(long number, Request request, Context parent) {}

  /// An operation ended, with this node as its coordinator.
  ///
  /// @param number the number with which it began
  /// @param nanos how long it took
  default void operationEnded(
      long number, Request request, Source source, Outcome outcome, long nanos) {}

  /// Whether this listener needs [Event.Step] and [Event.ReplicaServed]. Each operation has about
  /// ten of these, so [NodeListeners] gives them to no other listener.
  default boolean followsOperations() {
    return false;
  }

  /// The node or its transport announces an event.
  default void announced(Event event) {}

  /// A group of writes was committed to the store.
  ///
  /// @param writes how many
  /// @param nanos how long the commit took, the sync included
  default void writesCommitted(int writes, long nanos) {}
}
