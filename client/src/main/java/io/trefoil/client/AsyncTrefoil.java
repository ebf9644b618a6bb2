package io.trefoil.client;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The calls of {@link Trefoil} without blocking; see {@link Trefoil#async}. A future fails with the
 * exception that the blocking call would throw. Thread-safe.
 *
 * <p>Up to {@link TrefoilBuilder#maxAsyncCalls} calls of a client run at once, in no particular
 * order. Further calls wait, and that time counts against their timeout. Callbacks that are
 * attached to a future may block without holding up other calls. Cancelling a future ends its call,
 * but a write may already have been done.
 */
public final class AsyncTrefoil {
  private final Trefoil store;
  private final AsyncCalls calls;

  AsyncTrefoil(Trefoil store, AsyncCalls calls) {
    this.store = store;
    this.calls = calls;
  }

  /** See {@link Trefoil#get(String)}. */
  public CompletableFuture<Optional<Entry>> get(String key) {
    return calls.start(store, timed -> timed.get(key));
  }

  /** See {@link Trefoil#get(String, Class)}. */
  public <T> CompletableFuture<Optional<T>> get(String key, Class<T> type) {
    return calls.start(store, timed -> timed.get(key, type));
  }

  /** See {@link Trefoil#getEntry}. */
  public <T> CompletableFuture<Optional<TypedEntry<T>>> getEntry(String key, Class<T> type) {
    return calls.start(store, timed -> timed.getEntry(key, type));
  }

  /** See {@link Trefoil#getAll}. */
  public <T> CompletableFuture<Map<String, T>> getAll(Collection<String> keys, Class<T> type) {
    List<String> copy = List.copyOf(keys);
    return calls.start(store, timed -> timed.getAll(copy, type));
  }

  /** See {@link Trefoil#getAndExpire}. */
  public <T> CompletableFuture<Optional<T>> getAndExpire(String key, Class<T> type, Duration ttl) {
    return calls.start(store, timed -> timed.getAndExpire(key, type, ttl));
  }

  /** See {@link Trefoil#put(String, Object)}. */
  public CompletableFuture<Written> put(String key, Object value) {
    return put(key, value, WriteOptions.defaults());
  }

  /** See {@link Trefoil#put(String, Object, WriteOptions)}. */
  public CompletableFuture<Written> put(String key, Object value, WriteOptions options) {
    Value encoded = store.encode(value);
    return calls.start(store.timed(options), timed -> timed.put(key, encoded, options.untimed()));
  }

  /** See {@link Trefoil#create(String, Object)}. */
  public CompletableFuture<Written> create(String key, Object value) {
    return create(key, value, WriteOptions.defaults());
  }

  /** See {@link Trefoil#create(String, Object, WriteOptions)}. */
  public CompletableFuture<Written> create(String key, Object value, WriteOptions options) {
    Value encoded = store.encode(value);
    return calls.start(
        store.timed(options), timed -> timed.create(key, encoded, options.untimed()));
  }

  /** See {@link Trefoil#delete(String)}. */
  public CompletableFuture<Boolean> delete(String key) {
    return delete(key, WriteOptions.defaults());
  }

  /** See {@link Trefoil#delete(String, WriteOptions)}. */
  public CompletableFuture<Boolean> delete(String key, WriteOptions options) {
    return calls.start(store.timed(options), timed -> timed.delete(key, options.untimed()));
  }

  /** See {@link Trefoil#add(String, long)}. */
  public CompletableFuture<Long> add(String key, long amount) {
    return add(key, amount, WriteOptions.defaults());
  }

  /** See {@link Trefoil#add(String, long, WriteOptions)}. */
  public CompletableFuture<Long> add(String key, long amount, WriteOptions options) {
    return calls.start(store.timed(options), timed -> timed.add(key, amount, options.untimed()));
  }

  /** See {@link Trefoil#expire(String, Duration)}. */
  public CompletableFuture<Written> expire(String key, Duration ttl) {
    return expire(key, ttl, WriteOptions.defaults());
  }

  /** See {@link Trefoil#expire(String, Duration, WriteOptions)}. */
  public CompletableFuture<Written> expire(String key, Duration ttl, WriteOptions options) {
    return calls.start(store.timed(options), timed -> timed.expire(key, ttl, options.untimed()));
  }

  /** See {@link Trefoil#persist(String)}. */
  public CompletableFuture<Written> persist(String key) {
    return persist(key, WriteOptions.defaults());
  }

  /** See {@link Trefoil#persist(String, WriteOptions)}. */
  public CompletableFuture<Written> persist(String key, WriteOptions options) {
    return calls.start(store.timed(options), timed -> timed.persist(key, options.untimed()));
  }

  /** See {@link Trefoil#update(String, Function)}. */
  public CompletableFuture<Entry> update(String key, Function<Optional<Entry>, Value> function) {
    return update(key, function, WriteOptions.defaults());
  }

  /** See {@link Trefoil#update(String, Function, WriteOptions)}. */
  public CompletableFuture<Entry> update(
      String key, Function<Optional<Entry>, Value> function, WriteOptions options) {
    return calls.start(
        store.timed(options), timed -> timed.update(key, function, options.untimed()));
  }

  /** See {@link Trefoil#update(String, Class, Function)}. */
  public <T> CompletableFuture<T> update(
      String key, Class<T> type, Function<Optional<T>, T> function) {
    return update(key, type, function, WriteOptions.defaults());
  }

  /** See {@link Trefoil#update(String, Class, Function, WriteOptions)}. */
  public <T> CompletableFuture<T> update(
      String key, Class<T> type, Function<Optional<T>, T> function, WriteOptions options) {
    return calls.start(
        store.timed(options), timed -> timed.update(key, type, function, options.untimed()));
  }

  /** See {@link Trefoil#run(Operation)}. */
  public <T> CompletableFuture<Outcome<T>> run(Operation<T> operation) {
    return calls.start(
        store.timed(operation.options),
        timed -> timed.run(operation.with(operation.options.untimed())));
  }

  /** See {@link Trefoil#batch(List)}. */
  public <T> CompletableFuture<List<Outcome<T>>> batch(
      List<? extends Operation<? extends T>> operations) {
    List<Operation<? extends T>> copy = List.copyOf(operations);
    return calls.start(store, timed -> timed.<T>batch(copy));
  }

  /** See {@link Trefoil#transaction(List)}. */
  public <T> CompletableFuture<List<Outcome<T>>> transaction(
      List<? extends Operation<? extends T>> operations) {
    return transaction(operations, WriteOptions.defaults());
  }

  /** See {@link Trefoil#transaction(List, WriteOptions)}. */
  public <T> CompletableFuture<List<Outcome<T>>> transaction(
      List<? extends Operation<? extends T>> operations, WriteOptions options) {
    List<Operation<? extends T>> copy = List.copyOf(operations);
    return calls.start(
        store.timed(options), timed -> timed.<T>transaction(copy, options.untimed()));
  }

  /**
   * See {@link Trefoil#transaction(Function)}. The function runs in the background, and may block.
   */
  @SuppressWarnings("exports") // Applications need not have JSpecify.
  public <T extends @Nullable Object> CompletableFuture<T> transaction(
      Function<Transaction, T> function) {
    return transaction(function, WriteOptions.defaults());
  }

  /** See {@link Trefoil#transaction(Function, WriteOptions)}. */
  @SuppressWarnings("exports") // Applications need not have JSpecify.
  public <T extends @Nullable Object> CompletableFuture<T> transaction(
      Function<Transaction, T> function, WriteOptions options) {
    return calls.start(
        store.timed(options), timed -> timed.transaction(function, options.untimed()));
  }

  /** See {@link Trefoil#count(String)}. */
  public CompletableFuture<Long> count(String prefix) {
    return count(prefix, ListOptions.defaults());
  }

  /** See {@link Trefoil#count(String, ListOptions)}. */
  public CompletableFuture<Long> count(String prefix, ListOptions options) {
    return calls.start(store, timed -> timed.count(prefix, options));
  }

  /** See {@link Trefoil#deletePrefix(String)}. */
  public CompletableFuture<Long> deletePrefix(String prefix) {
    return calls.start(store, timed -> timed.deletePrefix(prefix));
  }

  /** See {@link Trefoil#watch(String, WatchListener, Watch.Option...)}. */
  public CompletableFuture<Watch> watch(
      String key, WatchListener listener, Watch.Option... options) {
    return calls.start(store, timed -> timed.watch(key, listener, options));
  }

  /** See {@link Trefoil#watch(String, Class, TypedListener, Watch.Option...)}. */
  public <T> CompletableFuture<Watch> watch(
      String key, Class<T> type, TypedListener<T> listener, Watch.Option... options) {
    return calls.start(store, timed -> timed.watch(key, type, listener, options));
  }

  /** See {@link Trefoil#watchPrefix(String, WatchListener, Watch.Option...)}. */
  public CompletableFuture<Watch> watchPrefix(
      String prefix, WatchListener listener, Watch.Option... options) {
    return calls.start(store, timed -> timed.watchPrefix(prefix, listener, options));
  }

  /** See {@link Trefoil#watchPrefix(String, Class, TypedListener, Watch.Option...)}. */
  public <T> CompletableFuture<Watch> watchPrefix(
      String prefix, Class<T> type, TypedListener<T> listener, Watch.Option... options) {
    return calls.start(store, timed -> timed.watchPrefix(prefix, type, listener, options));
  }

  /** See {@link Trefoil#liveMap(String, Class)}. */
  public <T> CompletableFuture<LiveMap<T>> liveMap(String prefix, Class<T> type) {
    return liveMap(prefix, type, (key, value) -> {});
  }

  /** See {@link Trefoil#liveMap(String, Class, TypedListener)}. */
  public <T> CompletableFuture<LiveMap<T>> liveMap(
      String prefix, Class<T> type, TypedListener<T> listener) {
    // The map's later listings need the whole timeout, not what is left of this call's.
    return calls.start(store, timed -> store.liveMap(prefix, type, listener));
  }

  /** See {@link Trefoil#keepAlive(String, Object)}. */
  public CompletableFuture<Lease> keepAlive(String key, Object value) {
    return keepAlive(Map.of(key, value), Lease.DEFAULT_TTL);
  }

  /** See {@link Trefoil#keepAlive(Map, Duration)}. */
  public CompletableFuture<Lease> keepAlive(Map<String, ?> values, Duration ttl) {
    // The renewals need the whole timeout, not what is left of this call's.
    return calls.start(store, timed -> store.keepAlive(values, ttl));
  }

  /**
   * Lists keys in the background, and passes the lazy stream of {@link
   * Trefoil#list(String,ListOptions)} to a reader.
   *
   * @param reader consumes the stream before it returns, such as {@code Stream::toList}
   * @return the reader's result
   */
  public <T> CompletableFuture<T> list(
      String prefix, ListOptions options, Function<Stream<ListedKey>, T> reader) {
    return calls.start(store, timed -> reader.apply(timed.list(prefix, options)));
  }

  /** Like {@link #list(String,ListOptions,Function)}, with the values as objects. */
  public <T, R> CompletableFuture<R> list(
      String prefix,
      Class<T> type,
      ListOptions options,
      Function<Stream<TypedEntry<T>>, R> reader) {
    return calls.start(store, timed -> reader.apply(timed.list(prefix, type, options)));
  }
}
