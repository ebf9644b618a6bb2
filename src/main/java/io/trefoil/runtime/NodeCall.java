package io.trefoil.runtime;

import io.vertx.core.eventbus.Message;
import java.util.function.Consumer;

/// A function that travels over the event bus, by reference, and runs on the node's event loop. It
/// may capture only immutable values. A single operation is an [OperationCall] instead.
///
/// @param <T> the type of the reply, which is immutable too
@FunctionalInterface
public interface NodeCall<T> {

  /// Tells the other nodes that this node stops. The reply is whether it leaves for good.
  NodeCall<Boolean> ANNOUNCE_DEPARTURE = (node, reply) -> reply.accept(node.announceDeparture());

  /// Does the work without blocking, and replies at most once, now or later.
  void run(CallHandler node, Reply<T> reply);

  /// Sends a call's result to its caller.
  record Reply<T>(Message<?> request) implements Consumer<T> {
    @Override
    public void accept(T result) {
      request.reply(result, ReferenceCodec.options());
    }
  }
}
