package io.trefoil.runtime.observe;

import io.opentelemetry.context.Context;
import io.trefoil.core.machine.Event;
import io.trefoil.core.model.HiddenKeys;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.Source;
import java.util.List;

/// Several listeners as one. They are not told of the operations of a warm-up.
public final class NodeListeners implements NodeListener {

  private final List<NodeListener> all;
  private final List<NodeListener> ofOperations;

  /// Joins listeners. They are told in this order.
  public NodeListeners(List<NodeListener> all) {
    this.all = List.copyOf(all);
    this.ofOperations = all.stream().filter(NodeListener::followsOperations).toList();
  }

  @Override
  public boolean followsOperations() {
    return !ofOperations.isEmpty();
  }

  @Override
  public void operationBegan(long number, Request request, Context parent) {
    for (NodeListener listener : of(request)) {
      listener.operationBegan(number, request, parent);
    }
  }

  @Override
  public void operationEnded(
      long number, Request request, Source source, Outcome outcome, long nanos) {
    for (NodeListener listener : of(request)) {
      listener.operationEnded(number, request, source, outcome, nanos);
    }
  }

  @Override
  public void announced(Event event) {
    if (event instanceof Event.ReplicaServed served && HiddenKeys.isOfWarmUp(served.key())) {
      return;
    }
    boolean isOfOperation = event instanceof Event.Step || event instanceof Event.ReplicaServed;
    for (NodeListener listener : isOfOperation ? ofOperations : all) {
      listener.announced(event);
    }
  }

  @Override
  public void writesCommitted(int writes, long nanos) {
    for (NodeListener listener : all) {
      listener.writesCommitted(writes, nanos);
    }
  }

  private List<NodeListener> of(Request request) {
    return HiddenKeys.isOfWarmUp(request.operation().key()) ? List.of() : all;
  }
}
