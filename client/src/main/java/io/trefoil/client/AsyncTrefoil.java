package io.trefoil.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The calls of {@link Trefoil} without blocking; see {@link Trefoil#async}. A future fails with the
 * exception that the blocking call would throw. Thread-safe.
 *
 * <p>Up to 64 calls of a client run at once, in no particular order. Further calls wait, and that
 * time counts against their timeout. Callbacks that are attached to a future may block without
 * holding up other calls. Cancelling a future ends its call, but a write may already have been
 * done.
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

  /** See {@link Trefoil#put(String, String)}. */
  public CompletableFuture<Written> put(String key, String text) {
    return put(key, text, WriteOptions.defaults());
  }

  /** See {@link Trefoil#put(String, String, WriteOptions)}. */
  public CompletableFuture<Written> put(String key, String text, WriteOptions options) {
    return put(key, Value.of(text), options);
  }

  /** See {@link Trefoil#put(String, byte[])}. */
  public CompletableFuture<Written> put(String key, byte[] bytes) {
    return put(key, bytes, WriteOptions.defaults());
  }

  /** See {@link Trefoil#put(String, byte[], WriteOptions)}. */
  public CompletableFuture<Written> put(String key, byte[] bytes, WriteOptions options) {
    return put(key, Value.of(bytes), options);
  }

  /** See {@link Trefoil#put(String, Value)}. */
  public CompletableFuture<Written> put(String key, Value value) {
    return put(key, value, WriteOptions.defaults());
  }

  /** See {@link Trefoil#put(String, Value, WriteOptions)}. */
  public CompletableFuture<Written> put(String key, Value value, WriteOptions options) {
    return calls.start(store.timed(options), timed -> timed.put(key, value, options.untimed()));
  }

  /** See {@link Trefoil#create(String, String)}. */
  public CompletableFuture<Written> create(String key, String text) {
    return create(key, text, WriteOptions.defaults());
  }

  /** See {@link Trefoil#create(String, String, WriteOptions)}. */
  public CompletableFuture<Written> create(String key, String text, WriteOptions options) {
    return create(key, Value.of(text), options);
  }

  /** See {@link Trefoil#create(String, byte[])}. */
  public CompletableFuture<Written> create(String key, byte[] bytes) {
    return create(key, bytes, WriteOptions.defaults());
  }

  /** See {@link Trefoil#create(String, byte[], WriteOptions)}. */
  public CompletableFuture<Written> create(String key, byte[] bytes, WriteOptions options) {
    return create(key, Value.of(bytes), options);
  }

  /** See {@link Trefoil#create(String, Value)}. */
  public CompletableFuture<Written> create(String key, Value value) {
    return create(key, value, WriteOptions.defaults());
  }

  /** See {@link Trefoil#create(String, Value, WriteOptions)}. */
  public CompletableFuture<Written> create(String key, Value value, WriteOptions options) {
    return calls.start(store.timed(options), timed -> timed.create(key, value, options.untimed()));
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
  public <T> CompletableFuture<T> transaction(Function<Transaction, T> function) {
    return transaction(function, WriteOptions.defaults());
  }

  /** See {@link Trefoil#transaction(Function, WriteOptions)}. */
  public <T> CompletableFuture<T> transaction(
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

  /** See {@link Trefoil#watchPrefix(String, WatchListener, Watch.Option...)}. */
  public CompletableFuture<Watch> watchPrefix(
      String prefix, WatchListener listener, Watch.Option... options) {
    return calls.start(store, timed -> timed.watchPrefix(prefix, listener, options));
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
}
