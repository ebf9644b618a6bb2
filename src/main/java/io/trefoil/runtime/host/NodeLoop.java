package io.trefoil.runtime.host;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Verticle;
import io.vertx.core.Vertx;
import io.vertx.core.impl.VertxInternal;

/// Runs a node on an event loop that serves no HTTP connections.
///
/// Vert.x would give it one that does. Then the requests of hundreds of clients come between two
/// packets of the node, and it misses the answers of its peers. The loop that accepts connections
/// has hardly anything else to do.
final class NodeLoop {

  private final Context context;
  private final Verticle node;

  private NodeLoop(Context context, Verticle node) {
    this.context = context;
    this.node = node;
  }

  /// Starts a node, and returns when it has started.
  ///
  /// @throws java.util.concurrent.CompletionException with the reason if it cannot start
  static NodeLoop start(Vertx vertx, Verticle node) {
    VertxInternal inside = (VertxInternal) vertx;
    Context context =
        inside.createEventLoopContext(
            inside.getAcceptorEventLoopGroup().next(),
            null,
            Thread.currentThread().getContextClassLoader());
    node.init(vertx, context);
    NodeLoop loop = new NodeLoop(context, node);
    loop.run(node::start).toCompletionStage().toCompletableFuture().join();
    return loop;
  }

  /// Stops the node.
  Future<Void> stop() {
    return run(node::stop);
  }

  /// A start or a stop.
  private interface Step {
    void begin(Promise<Void> ended) throws Exception;
  }

  private Future<Void> run(Step step) {
    Promise<Void> ended = Promise.promise();
    context.runOnContext(
        _ -> {
          try {
            step.begin(ended);
          } catch (Exception failure) {
            ended.tryFail(failure);
          }
        });
    return ended.future();
  }
}
