package io.trefoil.quarkus;

import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.trefoil.client.AsyncTrefoil;
import io.trefoil.client.Entry;
import io.trefoil.client.HeldLock;
import io.trefoil.client.Lease;
import io.trefoil.client.ListOptions;
import io.trefoil.client.ListedKey;
import io.trefoil.client.LiveMap;
import io.trefoil.client.Lock;
import io.trefoil.client.Operation;
import io.trefoil.client.Outcome;
import io.trefoil.client.Transaction;
import io.trefoil.client.Trefoil;
import io.trefoil.client.TypedEntry;
import io.trefoil.client.Value;
import io.trefoil.client.WriteOptions;
import io.trefoil.client.Written;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The calls of {@link Trefoil} for Mutiny. It is thread-safe, and has the limits of {@link
 * AsyncTrefoil}.
 *
 * <p>Each subscription makes a new call, so {@code onFailure().retry()} can repeat a write that was
 * already done. Results and failures arrive on the subscriber's Vert.x context, or on a worker
 * thread if it has none. The functions of {@code update} and {@code transaction} run on a thread of
 * the client, where they may block.
 */
public final class ReactiveTrefoil {
  private final Trefoil store;
  private final AsyncTrefoil async;

  /** Creates a view of a client. The view of the application's own client can be injected. */
  public ReactiveTrefoil(Trefoil store) {
    this.store = store;
    this.async = store.async();
  }

  /** See {@link Trefoil#get(String)}. */
  public Uni<Optional<Entry>> get(String key) {
    return call(() -> async.get(key));
  }

  /** See {@link Trefoil#get(String, Class)}. */
  public <T> Uni<Optional<T>> get(String key, Class<T> type) {
    return call(() -> async.get(key, type));
  }

  /** See {@link Trefoil#getEntry}. */
  public <T> Uni<Optional<TypedEntry<T>>> getEntry(String key, Class<T> type) {
    return call(() -> async.getEntry(key, type));
  }

  /** See {@link Trefoil#getAll}. */
  public <T> Uni<Map<String, T>> getAll(Collection<String> keys, Class<T> type) {
    return call(() -> async.getAll(keys, type));
  }

  /** See {@link Trefoil#getAndExpire}. */
  public <T> Uni<Optional<T>> getAndExpire(String key, Class<T> type, Duration ttl) {
    return call(() -> async.getAndExpire(key, type, ttl));
  }

  /** See {@link Trefoil#put(String, Object)}. */
  public Uni<Written> put(String key, Object value) {
    return call(() -> async.put(key, value));
  }

  /** See {@link Trefoil#put(String, Object, WriteOptions)}. */
  public Uni<Written> put(String key, Object value, WriteOptions options) {
    return call(() -> async.put(key, value, options));
  }

  /** See {@link Trefoil#create(String, Object)}. */
  public Uni<Written> create(String key, Object value) {
    return call(() -> async.create(key, value));
  }

  /** See {@link Trefoil#create(String, Object, WriteOptions)}. */
  public Uni<Written> create(String key, Object value, WriteOptions options) {
    return call(() -> async.create(key, value, options));
  }

  /** See {@link Trefoil#delete(String)}. */
  public Uni<Boolean> delete(String key) {
    return call(() -> async.delete(key));
  }

  /** See {@link Trefoil#delete(String, WriteOptions)}. */
  public Uni<Boolean> delete(String key, WriteOptions options) {
    return call(() -> async.delete(key, options));
  }

  /** See {@link Trefoil#add(String, long)}. */
  public Uni<Long> add(String key, long amount) {
    return call(() -> async.add(key, amount));
  }

  /** See {@link Trefoil#add(String, long, WriteOptions)}. */
  public Uni<Long> add(String key, long amount, WriteOptions options) {
    return call(() -> async.add(key, amount, options));
  }

  /** See {@link Trefoil#expire(String, Duration)}. */
  public Uni<Written> expire(String key, Duration ttl) {
    return call(() -> async.expire(key, ttl));
  }

  /** See {@link Trefoil#expire(String, Duration, WriteOptions)}. */
  public Uni<Written> expire(String key, Duration ttl, WriteOptions options) {
    return call(() -> async.expire(key, ttl, options));
  }

  /** See {@link Trefoil#persist(String)}. */
  public Uni<Written> persist(String key) {
    return call(() -> async.persist(key));
  }

  /** See {@link Trefoil#persist(String, WriteOptions)}. */
  public Uni<Written> persist(String key, WriteOptions options) {
    return call(() -> async.persist(key, options));
  }

  /** See {@link Trefoil#update(String, Function)}. */
  public Uni<Entry> update(String key, Function<Optional<Entry>, Value> function) {
    return call(() -> async.update(key, function));
  }

  /** See {@link Trefoil#update(String, Function, WriteOptions)}. */
  public Uni<Entry> update(
      String key, Function<Optional<Entry>, Value> function, WriteOptions options) {
    return call(() -> async.update(key, function, options));
  }

  /** See {@link Trefoil#update(String, Class, Function)}. */
  public <T> Uni<T> update(String key, Class<T> type, Function<Optional<T>, T> function) {
    return call(() -> async.update(key, type, function));
  }

  /** See {@link Trefoil#update(String, Class, Function, WriteOptions)}. */
  public <T> Uni<T> update(
      String key, Class<T> type, Function<Optional<T>, T> function, WriteOptions options) {
    return call(() -> async.update(key, type, function, options));
  }

  /** See {@link Trefoil#run(Operation)}. */
  public <T> Uni<Outcome<T>> run(Operation<T> operation) {
    return call(() -> async.run(operation));
  }

  /** See {@link Trefoil#batch(List)}. */
  public <T> Uni<List<Outcome<T>>> batch(List<? extends Operation<? extends T>> operations) {
    return call(() -> async.batch(operations));
  }

  /** See {@link Trefoil#transaction(List)}. */
  public <T> Uni<List<Outcome<T>>> transaction(List<? extends Operation<? extends T>> operations) {
    return call(() -> async.transaction(operations));
  }

  /** See {@link Trefoil#transaction(List, WriteOptions)}. */
  public <T> Uni<List<Outcome<T>>> transaction(
      List<? extends Operation<? extends T>> operations, WriteOptions options) {
    return call(() -> async.transaction(operations, options));
  }

  /** See {@link Trefoil#transaction(Function)}. */
  public <T extends @Nullable Object> Uni<T> transaction(Function<Transaction, T> function) {
    return call(() -> async.transaction(function));
  }

  /** See {@link Trefoil#transaction(Function, WriteOptions)}. */
  public <T extends @Nullable Object> Uni<T> transaction(
      Function<Transaction, T> function, WriteOptions options) {
    return call(() -> async.transaction(function, options));
  }

  /** See {@link Trefoil#count(String)}. */
  public Uni<Long> count(String prefix) {
    return call(() -> async.count(prefix));
  }

  /** See {@link Trefoil#count(String, ListOptions)}. */
  public Uni<Long> count(String prefix, ListOptions options) {
    return call(() -> async.count(prefix, options));
  }

  /** See {@link Trefoil#deletePrefix(String)}. */
  public Uni<Long> deletePrefix(String prefix) {
    return call(() -> async.deletePrefix(prefix));
  }

  /** See {@link Trefoil#liveMap(String, Class)}. */
  public <T> Uni<LiveMap<T>> liveMap(String prefix, Class<T> type) {
    return call(() -> async.liveMap(prefix, type));
  }

  /** See {@link Trefoil#keepAlive(String, Object)}. */
  public Uni<Lease> keepAlive(String key, Object value) {
    return call(() -> async.keepAlive(key, value));
  }

  /** See {@link Trefoil#keepAlive(Map, Duration)}. */
  public Uni<Lease> keepAlive(Map<String, ?> values, Duration ttl) {
    return call(() -> async.keepAlive(values, ttl));
  }

  /** See {@link Trefoil#list(String)}. Pages are read as the subscriber asks for items. */
  public Multi<ListedKey> list(String prefix) {
    return list(prefix, ListOptions.defaults());
  }

  /** See {@link Trefoil#list(String, ListOptions)}. */
  public Multi<ListedKey> list(String prefix, ListOptions options) {
    return CallerContext.stream(() -> store.list(prefix, options));
  }

  /** See {@link Trefoil#list(String, Class)}. */
  public <T> Multi<TypedEntry<T>> list(String prefix, Class<T> type) {
    return list(prefix, type, ListOptions.defaults());
  }

  /** See {@link Trefoil#list(String, Class, ListOptions)}. */
  public <T> Multi<TypedEntry<T>> list(String prefix, Class<T> type, ListOptions options) {
    return CallerContext.stream(() -> store.list(prefix, type, options));
  }

  /**
   * Emits a key's current state and then its changes, until the subscription is cancelled. States
   * may be skipped or repeated, but the latest always arrives, also after an outage. A malformed
   * value is logged and skipped. The stream fails if the watch cannot begin, or a node refuses it.
   */
  public <T> Multi<KeyState<T>> watch(String key, Class<T> type) {
    return WatchStream.ofKey(store, key, type);
  }

  /**
   * Like {@link #watch}, for all keys that begin with a prefix. Each subscription keeps these keys
   * in a {@link LiveMap}, to find out which were deleted during an outage.
   */
  public <T> Multi<KeyState<T>> watchPrefix(String prefix, Class<T> type) {
    return WatchStream.ofPrefix(store, prefix, type);
  }

  /**
   * Waits for the lock of this name, and does the work. The lock is released when the work ends,
   * fails or is cancelled. See {@link Lock#acquire}.
   */
  public <T> Uni<T> withLock(String name, Function<HeldLock, Uni<T>> work) {
    return withLock(store.lock(name), work);
  }

  /** Like {@link #withLock(String, Function)}, for a lock with options such as {@link Lock#ttl}. */
  public <T> Uni<T> withLock(Lock lock, Function<HeldLock, Uni<T>> work) {
    return CallerContext.uni(
        () -> {
          CompletableFuture<HeldLock> held = lock.acquireAsync();
          return call(() -> held).chain(work::apply).eventually(() -> call(() -> release(held)));
        });
  }

  /** Ends the wait, or releases the lock even if a cancellation kept it from reaching the work. */
  private static CompletableFuture<Void> release(CompletableFuture<HeldLock> held) {
    held.cancel(false);
    return held.thenCompose(HeldLock::closeAsync).exceptionally(neverHeld -> null);
  }

  private static <T extends @Nullable Object> Uni<T> call(Supplier<CompletableFuture<T>> start) {
    return CallerContext.uni(() -> Uni.createFrom().completionStage(start));
  }
}
