package io.trefoil.runtime;

import io.opentelemetry.context.Context;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.Source;
import java.util.function.Consumer;

/// A client's operation, in a list on the event bus from the facade to the node's host. Everything
/// else that the facade asks for is a [NodeCall].
///
/// @param parent the trace that it belongs to
/// @param client takes the outcome, on the node's event loop
public record OperationCall(
    Request request, Source source, Context parent, Consumer<Outcome> client) {

  /// The event-bus address for the operations of the node that answers [NodeCall]s at `address`.
  public static String addressOf(String address) {
    return address + ".operations";
  }
}
