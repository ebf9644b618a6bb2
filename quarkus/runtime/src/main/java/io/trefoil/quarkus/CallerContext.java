package io.trefoil.quarkus;

import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Brings results from the client's threads back to the Vert.x context of their subscriber. That
 * context carries the request scope, the logging context and the trace.
 */
final class CallerContext {
  private CallerContext() {}

  static <T extends @Nullable Object> Uni<T> uni(Supplier<Uni<T>> source) {
    return Uni.createFrom().deferred(() -> source.get().emitOn(executor()));
  }

  /** The stream may block, so a worker thread reads it. */
  static <T> Multi<T> stream(Supplier<Stream<T>> source) {
    Multi<T> items =
        Multi.createFrom()
            .<T>items(source)
            .runSubscriptionOn(Infrastructure.getDefaultWorkerPool());
    return Multi.createFrom().deferred(() -> items.emitOn(executor()));
  }

  /** Runs tasks on the context of the calling thread, or on a worker thread if it has none. */
  static Executor executor() {
    Context context = Vertx.currentContext();
    return context == null
        ? Infrastructure.getDefaultWorkerPool()
        : task -> context.runOnContext(ignored -> task.run());
  }
}
