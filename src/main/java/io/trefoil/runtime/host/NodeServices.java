package io.trefoil.runtime.host;

import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.api.trace.Tracer;
import io.trefoil.runtime.NodeStatus;
import java.util.Optional;
import java.util.function.Consumer;

/// What a verticle needs besides the node's configuration.
///
/// @param address the event-bus address at which the node answers
/// @param status takes the node's status
/// @param meters takes the node's metrics
/// @param tracer takes the spans of operations; empty if tracing is off
/// @param operations takes the lines of the operation log
/// @param onFailure takes a message with the reason when the node has failed and the process must
///   end
/// @param restart stops the node and starts it again, so that its store is repaired
public record NodeServices(
    String address,
    NodeStatus status,
    MeterRegistry meters,
    Optional<Tracer> tracer,
    Consumer<String> operations,
    Consumer<String> onFailure,
    Runnable restart) {}
