package io.trefoil.client;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.client.http.EventListener;
import io.trefoil.client.http.KeyPath;
import io.trefoil.client.http.RetryPolicy;
import io.trefoil.client.http.Transport;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A running watch, which reports changes to its {@link WatchListener} until the watch or its client
 * is closed. If its node dies or freezes, it resumes at another node, and it keeps trying through
 * any outage. It ends with an error only if a node refuses it, the listener throws an {@link
 * Error}, or {@link WatchLifecycle#onListenerError} throws.
 */
public final class Watch implements AutoCloseable {

  /** Options for {@link Trefoil#watch} and {@link Trefoil#watchPrefix}. */
  public enum Option {
    /** Changes come without values. */
    KEYS_ONLY,
    /**
     * The call returns at once, also during an outage. {@link WatchListener#onBegin} tells when the
     * watch has begun.
     */
    NO_WAIT
  }

  private static final Duration RETRY_PAUSE = Duration.ofMillis(500);

  private final WatchLifecycle listener;
  private final Consumer<Change> changes;
  private final Trefoil store;
  private final Thread thread;
  private final CompletableFuture<Void> begun = new CompletableFuture<>();
  final CompletableFuture<Void> ended = new CompletableFuture<>();
  private volatile Optional<RequestProblem> outage = Optional.empty();
  private volatile boolean isClosed;

  private Watch(Trefoil store, String path, WatchLifecycle listener, Consumer<Change> changes) {
    this.changes = changes;
    this.listener = Objects.requireNonNull(listener, "listener");
    this.store = store;
    this.thread = Transport.newLightThread(() -> follow(path));
  }

  static String keyScope(String key) {
    return "key=" + KeyPath.parameter(Operation.checked(key));
  }

  static String prefixScope(String prefix) {
    return "prefix=" + KeyPath.parameter(prefix);
  }

  static <T> Watch typed(
      Trefoil store, String scope, Class<T> type, TypedListener<T> listener, List<Option> options) {
    if (options.contains(Option.KEYS_ONLY)) {
      throw new IllegalArgumentException("a watch with a type needs values; leave out KEYS_ONLY");
    }
    Consumer<Change> changes =
        change ->
            listener.onChange(
                change.key(),
                change.value().map(value -> store.codec.decode(change.key(), value, type)));
    return start(store, scope, listener, changes, options);
  }

  static Watch start(
      Trefoil store,
      String scope,
      WatchLifecycle listener,
      Consumer<Change> changes,
      List<Option> options) {
    Watch watch =
        new Watch(
            store,
            "/v1/watch?" + scope + (options.contains(Option.KEYS_ONLY) ? "" : "&values=true"),
            listener,
            changes);
    if (options.contains(Option.NO_WAIT)) {
      watch.begun.complete(null);
    }
    watch.thread.start();
    try {
      Duration patience = store.awaitsCluster ? RetryPolicy.FOREVER : store.transport().timeout();
      watch.begun.get(patience.toNanos(), TimeUnit.NANOSECONDS);
      return watch;
    } catch (ExecutionException e) {
      throw unchecked(e);
    } catch (TimeoutException e) {
      watch.close();
      throw watch
          .outage
          .map(TrefoilException::of)
          .orElseGet(() -> store.notDone("timeout", "no node began the watch in time"));
    } catch (InterruptedException e) {
      watch.close();
      throw store.interrupted();
    }
  }

  /**
   * Waits until the watch or its client is closed. If the watch ends because {@link
   * WatchLifecycle#onListenerError} threw, this throws that exception.
   *
   * @throws TrefoilException if a node refused the watch
   * @throws InterruptedException if this thread is interrupted. The watch goes on
   */
  public void await() throws InterruptedException {
    try {
      ended.get();
    } catch (ExecutionException e) {
      throw unchecked(e);
    }
  }

  /**
   * Ends the watch. A call of the listener that is under way on another thread is interrupted, and
   * not waited for.
   */
  @Override
  public void close() {
    isClosed = true;
    if (Thread.currentThread() != thread) {
      thread.interrupt();
    }
  }

  static boolean isTemporary(@Nullable Throwable e) {
    return e instanceof NotDoneException failure
        ? failure.isWorthRepeating()
        : e != null && isTemporary(e.getCause());
  }

  boolean isClosed() {
    return isClosed || store.transport().isClosed();
  }

  static RuntimeException unchecked(ExecutionException e) {
    return e.getCause() instanceof RuntimeException cause
        ? cause
        : new CompletionException(e.getCause());
  }

  private void follow(String path) {
    try {
      store
          .transport()
          .follow(path, new Events())
          .ifPresent(
              problem -> {
                throw TrefoilException.of(problem);
              });
    } catch (InterruptedException | RuntimeException | Error e) {
      if (!isClosed()) {
        ended.completeExceptionally(e);
        if (!begun.completeExceptionally(e)) {
          listener.onError(e);
        }
      }
    } finally {
      begun.completeExceptionally(store.notDone("closed", "the client is closed"));
      ended.complete(null);
    }
  }

  private final class Events implements EventListener {
    @Override
    public boolean onEvent(String name, ObjectNode data) {
      if (name.equals("begin")) {
        begun.complete(null);
        if (!data.path("resumed").asBoolean()) {
          deliver(listener::onBegin);
        }
      }
      for (Change.Kind kind : Change.Kind.values()) {
        if (kind.name().equalsIgnoreCase(name)) {
          deliver(() -> changes.accept(new Change(kind, data)));
        }
      }
      return !isClosed;
    }

    @Override
    public void onOutage(RequestProblem cause) {
      outage = Optional.of(cause);
      tell(() -> listener.onOutage(TrefoilException.of(cause)));
    }

    @Override
    public void onRecovery() {
      tell(listener::onRecovery);
    }

    /**
     * Repeats the call for as long as an outage makes it fail. Otherwise the listener would miss
     * the event.
     */
    private void deliver(Runnable call) {
      while (tell(call)) {
        LockSupport.parkNanos(RETRY_PAUSE.toNanos());
      }
    }

    /**
     * Calls the listener unless the watch is closed. The listener may close the watch itself, or
     * swallow the interrupt with which another thread closed it. So the interrupt is set again
     * afterwards.
     *
     * @return whether the call has failed, and may succeed later
     */
    private boolean tell(Runnable call) {
      try {
        if (!isClosed()) {
          call.run();
        }
        return false;
      } catch (Exception e) {
        if (!isClosed()) {
          listener.onListenerError(e);
        }
        return isTemporary(e);
      } finally {
        if (isClosed) {
          thread.interrupt();
        }
      }
    }
  }
}
