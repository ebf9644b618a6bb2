package io.trefoil.client;

import java.util.AbstractMap;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * A local, read-only copy of the keys with a prefix, which a watch keeps current; see {@link
 * Trefoil#liveMap(String,Class)}. Its keys include the prefix. It is thread-safe, and reading it
 * never blocks.
 *
 * <p>It lags a little behind the cluster, and shows the writes of a transaction one by one. During
 * an outage it keeps its content. If the watch may have missed changes, the map lists the keys
 * again. A key that changes during a listing may briefly go back to an earlier value.
 *
 * <p>A value that cannot be read as the type goes to {@link WatchLifecycle#onListenerError}, and
 * its key keeps the last good value.
 */
public final class LiveMap<T> extends AbstractMap<String, T> implements AutoCloseable {
  private final Trefoil store;
  private final String prefix;
  private final Class<T> type;
  private final TypedListener<T> listener;
  private final Map<String, T> values = new ConcurrentSkipListMap<>();

  /**
   * The version of each key, including those with malformed values. Only the watch's thread uses
   * it.
   */
  private final Map<String, String> versions = new HashMap<>();

  private final CompletableFuture<Void> filled = new CompletableFuture<>();
  private final Watch watch;
  private volatile boolean isListed;
  private volatile boolean isInOutage;

  /** The client's moves to another cluster before the last listing. */
  private volatile int moves;

  private LiveMap(Trefoil store, String prefix, Class<T> type, TypedListener<T> listener) {
    this.store = store;
    this.prefix = prefix;
    this.type = Objects.requireNonNull(type, "type");
    this.listener = Objects.requireNonNull(listener, "listener");
    this.watch = store.watchPrefix(prefix, new Updater());
  }

  static <T> LiveMap<T> open(
      Trefoil store, String prefix, Class<T> type, TypedListener<T> listener) {
    LiveMap<T> map = new LiveMap<>(store, prefix, type, listener);
    try {
      CompletableFuture.anyOf(map.filled, map.watch.ended).get();
      if (!map.filled.isDone()) {
        throw store.notDone("closed", "the client is closed");
      }
      return map;
    } catch (ExecutionException e) {
      throw Watch.unchecked(e);
    } catch (InterruptedException e) {
      map.close();
      throw store.interrupted();
    }
  }

  /**
   * Whether the map is following the cluster. This is false during an outage, while it lists again,
   * and after its watch has ended.
   */
  public boolean isCurrent() {
    return moves == store.transport().moves()
        && isListed
        && !isInOutage
        && !watch.isClosed()
        && !watch.ended.isDone();
  }

  @Override
  @SuppressWarnings("exports") // Applications need not have JSpecify.
  public @Nullable T get(Object key) {
    return values.get(key);
  }

  @Override
  public T getOrDefault(Object key, T otherwise) {
    return values.getOrDefault(key, otherwise);
  }

  @Override
  public boolean containsKey(Object key) {
    return values.containsKey(key);
  }

  @Override
  public Set<Map.Entry<String, T>> entrySet() {
    return Collections.unmodifiableMap(values).entrySet();
  }

  @Override
  public Set<String> keySet() {
    return Collections.unmodifiableSet(values.keySet());
  }

  @Override
  public Collection<T> values() {
    return Collections.unmodifiableCollection(values.values());
  }

  /** Ends the watch. The map keeps its content. */
  @Override
  public void close() {
    watch.close();
  }

  private final class Updater implements WatchListener {
    @Override
    public void onBegin() {
      isListed = false;
      int now = store.transport().moves();
      if (moves != now) {
        // In another cluster, the same version may have another value.
        versions.replaceAll((key, version) -> "");
        moves = now;
      }
      Set<String> gone = new HashSet<>(versions.keySet());
      store
          .list(prefix, ListOptions.defaults().values())
          .forEach(
              each -> {
                gone.remove(each.key());
                apply(each.key(), each.version(), each.value());
              });
      gone.forEach(key -> apply(key, "", Optional.empty()));
      isListed = true;
      filled.complete(null);
      listener.onBegin();
    }

    @Override
    public void onChange(Change change) {
      apply(change.key(), change.version(), change.value());
    }

    private void apply(String key, String version, Optional<Value> value) {
      if (value.isEmpty()) {
        versions.remove(key);
        if (values.remove(key) != null) {
          tell(key, Optional.empty());
        }
      } else if (!version.equals(versions.put(key, version))) {
        try {
          values.put(key, store.codec.decode(key, value.get(), type));
        } catch (MalformedValueException e) {
          listener.onListenerError(e);
          return;
        }
        tell(key, Optional.of(values.get(key)));
      }
    }

    /** A failure concerns only this key, so it must not end a listing. */
    private void tell(String key, Optional<T> value) {
      try {
        listener.onChange(key, value);
      } catch (Exception e) {
        listener.onListenerError(e);
      }
    }

    /**
     * A failed listing ends the map, unless the watch will repeat it, and an earlier one has
     * succeeded or the client waits for its cluster.
     */
    @Override
    public void onListenerError(Exception cause) {
      if (!isListed
          && cause instanceof RuntimeException failure
          && !((filled.isDone() || store.awaitsCluster) && Watch.isTemporary(cause))) {
        throw failure;
      }
      listener.onListenerError(cause);
    }

    @Override
    public void onOutage(TrefoilException cause) {
      isInOutage = true;
      listener.onOutage(cause);
    }

    @Override
    public void onRecovery() {
      isInOutage = false;
      listener.onRecovery();
    }

    @Override
    public void onError(Throwable cause) {
      if (filled.isDone()) {
        listener.onError(cause);
      }
    }
  }
}
