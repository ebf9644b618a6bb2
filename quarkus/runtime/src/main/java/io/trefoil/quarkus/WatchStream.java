package io.trefoil.quarkus;

import io.smallrye.mutiny.Multi;
import io.trefoil.client.Trefoil;
import io.trefoil.client.TypedListener;
import io.trefoil.client.http.Transport;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * One subscription to a watch. If the subscriber is slow, the buffer fills and the watch's thread
 * waits, so nothing piles up in the application.
 */
final class WatchStream<T> implements TypedListener<T> {
  private final SubmissionPublisher<KeyState<T>> buffer =
      new SubmissionPublisher<>(CallerContext.executor(), Flow.defaultBufferSize());
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private final Consumer<TypedListener<T>> catchUp;

  private WatchStream(Consumer<TypedListener<T>> catchUp) {
    this.catchUp = catchUp;
  }

  static <T> Multi<KeyState<T>> ofKey(Trefoil store, String key, Class<T> type) {
    return of(
        listener -> store.watch(key, type, listener)::close,
        (TypedListener<T> listener) -> listener.onChange(key, store.get(key, type)));
  }

  static <T> Multi<KeyState<T>> ofPrefix(Trefoil store, String prefix, Class<T> type) {
    return of(
        listener -> store.liveMap(prefix, type, listener)::close,
        (TypedListener<T> listener) -> {});
  }

  /**
   * Opens a watch for each subscriber.
   *
   * @param open blocks until the watch has begun, and returns the action that closes it
   * @param catchUp reports the current state whenever changes may have been missed
   */
  private static <T> Multi<KeyState<T>> of(
      Function<TypedListener<T>, Runnable> open, Consumer<TypedListener<T>> catchUp) {
    return Multi.createFrom().deferred(() -> new WatchStream<>(catchUp).states(open));
  }

  private Multi<KeyState<T>> states(Function<TypedListener<T>, Runnable> open) {
    Flow.Publisher<KeyState<T>> states =
        subscriber -> {
          buffer.subscribe(subscriber);
          Transport.newLightThread(() -> begin(open)).start();
        };
    return Multi.createFrom().publisher(states).onTermination().invoke(() -> ended.complete(null));
  }

  private void begin(Function<TypedListener<T>, Runnable> open) {
    try {
      ended.thenRun(open.apply(this));
    } catch (RuntimeException e) {
      onError(e);
    }
  }

  @Override
  public void onBegin() {
    catchUp.accept(this);
  }

  @Override
  public void onChange(String key, Optional<T> value) {
    buffer.submit(new KeyState<>(key, value));
  }

  @Override
  public void onError(Throwable cause) {
    buffer.closeExceptionally(cause);
  }
}
