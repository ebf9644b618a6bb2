package io.trefoil.client;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.client.http.EventListener;
import io.trefoil.client.http.RequestProblem;
import io.trefoil.client.http.Transport;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A running watch, which reports changes to its {@link WatchListener} until the watch or its client
 * is closed. If its node dies or freezes, it resumes at another node, and it keeps trying through
 * any outage. It ends with an error only if a node refuses it or the listener throws.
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

  private final WatchListener listener;
  private final Thread thread;
  private final CompletableFuture<Void> begun = new CompletableFuture<>();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private volatile Optional<RequestProblem> outage = Optional.empty();
  private volatile boolean isClosed;

  private Watch(Trefoil store, String path, WatchListener listener) {
    this.listener = Objects.requireNonNull(listener, "listener");
    this.thread = Transport.newThread(() -> follow(store, path));
  }

  static Watch start(Trefoil store, String scope, WatchListener listener, List<Option> options) {
    Watch watch =
        new Watch(
            store,
            "/v1/watch?" + scope + (options.contains(Option.KEYS_ONLY) ? "" : "&values=true"),
            listener);
    if (options.contains(Option.NO_WAIT)) {
      watch.begun.complete(null);
    }
    watch.thread.start();
    try {
      watch.begun.get(store.transport().timeout().toNanos(), TimeUnit.NANOSECONDS);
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
   * Waits until the watch or its client is closed. If the watch ends because the listener threw,
   * this throws that exception.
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

  private static RuntimeException unchecked(ExecutionException e) {
    return e.getCause() instanceof RuntimeException cause
        ? cause
        : new CompletionException(e.getCause());
  }

  private void follow(Trefoil store, String path) {
    try {
      store
          .transport()
          .follow(path, new Events())
          .ifPresent(
              problem -> {
                throw TrefoilException.of(problem);
              });
    } catch (InterruptedException | RuntimeException | Error e) {
      if (!isClosed && !store.transport().isClosed()) {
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
          tell(listener::onBegin);
        }
      }
      for (Change.Kind kind : Change.Kind.values()) {
        if (kind.name().equalsIgnoreCase(name)) {
          tell(() -> listener.onChange(new Change(kind, data)));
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
     * Calls the listener unless the watch is closed. The listener may close the watch itself, or
     * swallow the interrupt with which another thread closed it. So the interrupt is set again
     * afterwards.
     */
    private void tell(Runnable call) {
      if (!isClosed) {
        call.run();
      }
      if (isClosed) {
        thread.interrupt();
      }
    }
  }
}
