package io.trefoil.runtime;

import io.opentelemetry.context.Context;
import io.trefoil.core.operation.Request;

/// A client's operation, on the event bus from the facade to the node's host. The answer is an
/// `Outcome`. Everything else that the facade asks for is a [NodeCall].
///
/// @param parent the trace that it belongs to
public record OperationCall(Request request, Context parent) {

  /// The event-bus address for the operations of the node that answers [NodeCall]s at `address`.
  public static String addressOf(String address) {
    return address + ".operations";
  }
}
