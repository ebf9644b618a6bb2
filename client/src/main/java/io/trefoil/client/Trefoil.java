package io.trefoil.client;

import com.fasterxml.jackson.core.type.TypeReference;
import io.trefoil.client.http.Answer;
import io.trefoil.client.http.HttpCall;
import io.trefoil.client.http.Problems;
import io.trefoil.client.http.Transport;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.net.URI;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A client for one Trefoil cluster. It is thread-safe: create one, share it, and close it at the
 * end. docs/guides/java.md is the guide.
 *
 * <pre>{@code
 * try (Trefoil store = Trefoil.connect("a:8080", "b:8080", "c:8080")) {
 *   store.put("greeting", "hello");
 *   long visits = store.add("visits", 1);
 * }
 * }</pre>
 *
 * <p>Calls block until they have an outcome. They fail over between the nodes and retry, as far as
 * that is safe, until the timeout, which is 30 s by default. {@link #async} offers the same calls
 * without blocking.
 *
 * <h2>Typed values</h2>
 *
 * <p>A value may be any object. A {@code String} is stored as text in UTF-8, and a {@code byte[]}
 * or a {@link Value} as it is. Anything else is stored as JSON, by the {@link
 * TrefoilBuilder#objectMapper}; if that fails, the call throws {@link IllegalArgumentException}.
 * The methods that take a {@code Class} do the reverse, and throw {@link MalformedValueException}
 * if a value does not fit it, or {@link IllegalArgumentException} if Jackson cannot create that
 * class at all. For a generic type, give them the result of {@link #typeOf}.
 *
 * <h2>Errors</h2>
 *
 * <p>A write that returns normally was done exactly once. Otherwise, any call that contacts the
 * cluster throws one of three unchecked exceptions:
 *
 * <ul>
 *   <li>{@link RefusedException}: a condition did not hold, and nothing was changed.
 *   <li>{@link NotDoneException}: nothing was done, for example because there was no quorum, the
 *       token lacks a role, or the value is too large. It is safe to call again.
 *   <li>{@link UnknownOutcomeException}: a write may or may not have been done. Reads never throw
 *       it.
 * </ul>
 *
 * <p>An interrupt ends a call with one of the last two, and the thread's interrupt flag stays set.
 * A key must be 1 to 512 bytes of UTF-8; any other key causes an {@link IllegalArgumentException}.
 */
public final class Trefoil implements AutoCloseable {
  private final Transport transport;
  private final AsyncCalls calls;
  final KeyQueues queues;
  final ValueCodec codec;

  /**
   * Limits how many lock waiters of this client list their queues at once. Many waiters would
   * otherwise exceed the node's limit on listings.
   */
  final Semaphore queueListings;

  /** Whether watches and live maps wait through an outage at their start. */
  final boolean awaitsCluster;

  Trefoil(Transport transport, ValueCodec codec, int maxAsyncCalls, boolean awaitsCluster) {
    this.awaitsCluster = awaitsCluster;
    this.codec = codec;
    this.transport = transport;
    this.queues = new KeyQueues();
    this.calls = new AsyncCalls(maxAsyncCalls);
    this.queueListings = new Semaphore(2, true);
  }

  private Trefoil(Trefoil origin, Duration timeout) {
    this.transport = origin.transport.withTimeout(timeout);
    this.awaitsCluster = origin.awaitsCluster;
    this.queues = origin.queues;
    this.calls = origin.calls;
    this.codec = origin.codec;
    this.queueListings = origin.queueListings;
  }

  /**
   * Creates a client with the default settings. It connects when it is first used, so this succeeds
   * even if no node is reachable.
   *
   * @param endpoints the nodes, as {@code host:port} or URLs; see {@link
   *     TrefoilBuilder#endpoints(String...)}
   * @throws IllegalArgumentException if there is no endpoint, or one is malformed
   */
  public static Trefoil connect(String... endpoints) {
    return builder().endpoints(endpoints).build();
  }

  /**
   * Creates a client from the environment variables that the command line reads, and the chart's
   * secrets have; see {@link TrefoilBuilder#environment}.
   *
   * @throws IllegalArgumentException if {@code TREFOIL_ENDPOINT} is not set, or a variable is wrong
   */
  public static Trefoil fromEnvironment() {
    return builder().environment().build();
  }

  /** Returns a builder, for a client with a token, TLS or other settings. */
  public static TrefoilBuilder builder() {
    return new TrefoilBuilder();
  }

  /**
   * Returns a token for a generic type, which every method of the client takes in place of a class.
   * It is not the class of the values, so it is of no use elsewhere.
   *
   * <pre>{@code
   * Class<List<Order>> orders = Trefoil.typeOf(new TypeReference<>() {});
   * }</pre>
   *
   * @throws IllegalArgumentException if the reference does not extend {@code TypeReference}
   *     directly, or has a type variable
   */
  @SuppressWarnings("unchecked") // The client never casts with it; see ValueCodec.typeOf.
  public static <T> Class<T> typeOf(TypeReference<T> type) {
    if (type.getClass().getSuperclass() != TypeReference.class) {
      throw new IllegalArgumentException("give the type as new TypeReference<...>() {}");
    }
    if (hasVariable(type.getType())) {
      throw new IllegalArgumentException(
          type.getType().getTypeName() + " has a type variable, which is unknown at run time");
    }
    return (Class<T>) type.getClass();
  }

  private static boolean hasVariable(Type type) {
    return switch (type) {
      case ParameterizedType generic ->
          Stream.of(generic.getActualTypeArguments()).anyMatch(Trefoil::hasVariable);
      case GenericArrayType array -> hasVariable(array.getGenericComponentType());
      case WildcardType wildcard -> hasVariable(wildcard.getUpperBounds()[0]);
      default -> type instanceof TypeVariable;
    };
  }

  /**
   * Returns a view of this client with another timeout for each call. The two share their
   * connections, and closing one closes both.
   *
   * @throws IllegalArgumentException if the timeout is not positive
   */
  public Trefoil withTimeout(Duration timeout) {
    return new Trefoil(this, WriteOptions.positive("timeout", timeout));
  }

  /** Returns a view of this client whose calls return futures instead of blocking. */
  public AsyncTrefoil async() {
    return new AsyncTrefoil(this, calls);
  }

  /**
   * Reads a key. The read is linearizable: it sees every write that completed before it began.
   *
   * @return the key's value and version; empty if the key has no value
   */
  public Optional<Entry> get(String key) {
    return unlessAbsent(run(Operation.get(key)));
  }

  /** Like {@link #get(String)}, but returns the value as an object. */
  public <T> Optional<T> get(String key, Class<T> type) {
    return get(key).map(entry -> decode(entry, type));
  }

  /** Like {@link #get(String,Class)}, with the value's version and expiry. */
  public <T> Optional<TypedEntry<T>> getEntry(String key, Class<T> type) {
    return get(key)
        .map(entry -> new TypedEntry<>(key, decode(entry, type), entry.version(), entry.expires()));
  }

  /**
   * Reads any number of keys in a {@link #batch}. The result is not a snapshot.
   *
   * @return the values by key, in the order of the keys; a key without a value is left out
   */
  public <T> Map<String, T> getAll(Collection<String> keys, Class<T> type) {
    Map<String, T> values = new LinkedHashMap<>();
    for (Outcome<Entry> outcome : batch(keys.stream().distinct().map(Operation::get).toList())) {
      unlessAbsent(outcome).ifPresent(entry -> values.put(entry.key(), decode(entry, type)));
    }
    return values;
  }

  /**
   * Reads a key and sets its expiry as {@link #expire(String,Duration)} does, in one atomic
   * request. This is a write, so the key gets a new version.
   *
   * @return empty if the key has no value
   */
  public <T> Optional<T> getAndExpire(String key, Class<T> type, Duration ttl) {
    try {
      List<Outcome<Object>> outcomes =
          transaction(List.of(Operation.expire(key, ttl), Operation.get(key)));
      return unlessAbsent(outcomes.get(1)).map(entry -> decode((Entry) entry, type));
    } catch (RefusedException e) {
      if (e.failedOperations().stream().anyMatch(it -> it.problem().name().equals("not-found"))) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /** Converts an object as {@link #put(String,Object)} does, for an {@link Operation}. */
  public Value encode(Object value) {
    return codec.encode(value);
  }

  /** Converts an entry's value as {@link #get(String,Class)} does. */
  public <T> T decode(Entry entry, Class<T> type) {
    return codec.decode(entry.key(), entry.value(), type);
  }

  /** Writes a value, without options. See {@link #put(String,Object,WriteOptions)}. */
  public Written put(String key, Object value) {
    return put(key, value, WriteOptions.defaults());
  }

  /**
   * Writes a value, replacing the key's old value if it has one. The old expiry is removed: the new
   * value expires only if the options have a {@link WriteOptions#ttl} or {@link
   * WriteOptions#keepTtl}.
   *
   * @return the new version and its fencing token
   * @throws RefusedException if a condition in the options does not hold
   */
  public Written put(String key, Object value, WriteOptions options) {
    return run(Operation.put(key, encode(value)).with(options)).orThrow();
  }

  /**
   * Creates a key with a value, without options. See {@link #create(String,Object,WriteOptions)}.
   */
  public Written create(String key, Object value) {
    return create(key, value, WriteOptions.defaults());
  }

  /**
   * Writes a value only if the key has none.
   *
   * @param options must not have a condition; the node would reject the request
   * @return the new version and its fencing token
   * @throws RefusedException if the key already has a value
   */
  public Written create(String key, Object value, WriteOptions options) {
    return run(Operation.create(key, encode(value)).with(options)).orThrow();
  }

  /**
   * Deletes a key's value.
   *
   * @return whether the key had a value
   */
  public boolean delete(String key) {
    return delete(key, WriteOptions.defaults());
  }

  /**
   * Deletes a key's value, with options.
   *
   * @return whether the key had a value
   * @throws RefusedException if a condition in the options does not hold. With {@code ifVersion} or
   *     {@code ifPresent}, that includes a key without a value
   */
  public boolean delete(String key, WriteOptions options) {
    return unlessAbsent(run(Operation.delete(key).with(options))).isPresent();
  }

  /**
   * Atomically adds to the number in a key, which is stored as decimal text. A key without a value
   * counts as 0. The key keeps its expiry.
   *
   * @param amount negative to subtract
   * @return the sum
   * @throws RefusedException if the value is not a whole number, or the sum does not fit a long
   */
  public long add(String key, long amount) {
    return add(key, amount, WriteOptions.defaults());
  }

  /**
   * Like {@link #add(String,long)}, with options such as {@link WriteOptions#min}. A {@link
   * WriteOptions#ttl} applies only if the addition creates the key.
   *
   * @throws RefusedException also if a condition in the options does not hold
   */
  public long add(String key, long amount, WriteOptions options) {
    return run(Operation.add(key, amount).with(options)).orThrow();
  }

  /**
   * Sets when a key's value expires, without sending the value again. The key gets a new version.
   *
   * @param ttl the time from now; by default, nodes accept 100 ms to 365 days
   * @throws RefusedException if the key has no value
   * @throws IllegalArgumentException if {@code ttl} is not positive
   */
  public Written expire(String key, Duration ttl) {
    return expire(key, ttl, WriteOptions.defaults());
  }

  /**
   * Like {@link #expire(String,Duration)}, with options such as {@link WriteOptions#ifVersion}.
   *
   * @throws RefusedException also if a condition in the options does not hold
   */
  public Written expire(String key, Duration ttl, WriteOptions options) {
    return run(Operation.expire(key, ttl).with(options)).orThrow();
  }

  /**
   * Removes the expiry of a key's value, so that the value stays.
   *
   * @throws RefusedException if the key has no value
   */
  public Written persist(String key) {
    return persist(key, WriteOptions.defaults());
  }

  /**
   * Like {@link #persist(String)}, with options such as {@link WriteOptions#ifVersion}.
   *
   * @throws RefusedException also if a condition in the options does not hold
   */
  public Written persist(String key, WriteOptions options) {
    return run(Operation.persist(key).with(options)).orThrow();
  }

  /**
   * Atomically replaces a key's value by the result of a function. The client reads the key, calls
   * the function, and writes only if the key has not changed. Otherwise it starts again, so the
   * function may run several times. If the function throws, nothing is written, and its exception
   * reaches the caller.
   *
   * <p>The key keeps its expiry.
   *
   * @param function gets the current entry, or empty if the key has no value. It must not return
   *     null
   * @return the value that was written, with its version
   * @throws NotDoneException with the problem {@code contended}, if other clients kept changing the
   *     key until the timeout
   */
  public Entry update(String key, Function<Optional<Entry>, Value> function) {
    return update(key, function, WriteOptions.defaults());
  }

  /**
   * Like {@link #update(String,Function)}, with a new time to live, a fence or a timeout. The
   * returned entry does not show a new expiry; {@link #get} does.
   *
   * @throws IllegalArgumentException if the options have a condition or an Idempotency-Key
   */
  public Entry update(String key, Function<Optional<Entry>, Value> function, WriteOptions options) {
    return Updates.run(timed(options), key, function, options);
  }

  /**
   * Like {@link #update(String,Function)}, with the values as objects. Only what the function has
   * changed is written: the value keeps its media type, and every other field its stored JSON,
   * whether the class knows it or not.
   *
   * @return the object that was written
   * @throws MalformedValueException also if a new object may be the edited copy of a nested one
   *     with unknown fields, or if the media type cannot hold the result. Nothing is written then
   */
  public <T> T update(String key, Class<T> type, Function<Optional<T>, T> function) {
    return update(key, type, function, WriteOptions.defaults());
  }

  /** Like {@link #update(String,Function,WriteOptions)}, with the values as objects. */
  public <T> T update(
      String key, Class<T> type, Function<Optional<T>, T> function, WriteOptions options) {
    var last = new AtomicReference<T>();
    update(
        key,
        found -> {
          Optional<Edit<T>> edit = found.map(entry -> new Edit<>(codec, key, entry.value(), type));
          T next = function.apply(edit.map(it -> it.object));
          last.set(Objects.requireNonNull(next, "the function of an update returned null"));
          return edit.map(it -> it.write(next)).orElseGet(() -> encode(next));
        },
        options);
    return last.get();
  }

  /**
   * Executes one operation, and returns its outcome as a value instead of throwing a {@link
   * TrefoilException}.
   */
  public <T> Outcome<T> run(Operation<T> operation) {
    if (operation.needsTransaction()) {
      return Transactions.runAlone(timed(operation.options), operation);
    }
    Answer answer = timed(operation.options).transport.send(operation.call());
    return answer instanceof Answer.Done done
        ? new Outcome.Done<>(operation.resultOf(done), done)
        : Outcome.Failed.of(((Answer.Failed) answer).problem());
  }

  /**
   * Executes any number of operations in few requests, all within one timeout. A batch is not a
   * transaction: each operation succeeds or fails on its own. Operations on the same key take
   * effect in their order, and each of them needs another request.
   *
   * @return one outcome for each operation, in the same order. Failures are outcomes, and are not
   *     thrown
   */
  public <T> List<Outcome<T>> batch(List<? extends Operation<? extends T>> operations) {
    return Batches.<T>run(transport, List.copyOf(operations));
  }

  /**
   * Executes all of the operations or none, in one request (docs/guides/transactions.md). They take
   * effect at one instant, and each sees the earlier ones. Nodes accept 1,000 operations that write
   * 1 MiB in all.
   *
   * @return one outcome for each operation, in the same order. Reading or deleting a key that has
   *     no value gives {@link Outcome.Refused}, but does not stop the transaction. All other
   *     outcomes are {@link Outcome.Done}
   * @throws RefusedException if a condition does not hold. Nothing was written, and {@link
   *     RefusedException#failedOperations} tells why
   */
  public <T> List<Outcome<T>> transaction(List<? extends Operation<? extends T>> operations) {
    return transaction(operations, WriteOptions.defaults());
  }

  /**
   * Like {@link #transaction(List)}, with a fence, an Idempotency-Key or a timeout.
   *
   * @throws IllegalArgumentException if any other option is set
   */
  public <T> List<Outcome<T>> transaction(
      List<? extends Operation<? extends T>> operations, WriteOptions options) {
    options.requireOnly("a transaction", "fencedBy", "idempotencyKey", "timeout");
    return Transactions.<T>run(timed(options), List.copyOf(operations), options);
  }

  /**
   * Runs a function that reads and writes any keys, as if nothing else ran at the same time. Its
   * writes are committed together, and only if no key that it has read has changed. Otherwise the
   * function runs again, so it should have no other side effects.
   *
   * <p>A run that will be repeated may see some keys from before another transaction, and others
   * from after it. Neither its result nor its exception reaches the caller. If the function throws
   * after consistent reads, nothing is written, and the caller gets the exception.
   *
   * @return the result of the run that was committed, which may be null
   * @throws NotDoneException with the problem {@code contended}, if others kept changing the keys
   *     until the timeout
   * @throws UnknownOutcomeException if the last run may or may not have been committed
   */
  @SuppressWarnings("exports") // Applications need not have JSpecify.
  public <T extends @Nullable Object> T transaction(Function<Transaction, T> function) {
    return transaction(function, WriteOptions.defaults());
  }

  /**
   * Like {@link #transaction(Function)}, with a fence, or with a timeout for all runs together.
   *
   * @throws IllegalArgumentException if any other option is set
   */
  @SuppressWarnings("exports") // Applications need not have JSpecify.
  public <T extends @Nullable Object> T transaction(
      Function<Transaction, T> function, WriteOptions options) {
    options.requireOnly("a transaction function", "fencedBy", "timeout");
    return new TransactionLoop(timed(options), options).run(function);
  }

  /**
   * Lists the keys that begin with a prefix, in the order of their UTF-8 bytes, without their
   * values.
   *
   * <p>The stream is lazy, and need not be closed. It reads one page at a time, each with its own
   * timeout, so a {@link NotDoneException} is thrown by the stream's terminal operation. A listing
   * is not a snapshot: keys that are created or deleted meanwhile may or may not appear.
   *
   * @param prefix empty for all keys
   */
  public Stream<ListedKey> list(String prefix) {
    return list(prefix, ListOptions.defaults());
  }

  /** Like {@link #list(String)}, with options such as values or folders. */
  public Stream<ListedKey> list(String prefix, ListOptions options) {
    return Pages.keys(this, prefix, options).flatMap(List::stream);
  }

  /** Like {@link #list(String)}, with the values as objects. */
  public <T> Stream<TypedEntry<T>> list(String prefix, Class<T> type) {
    return list(prefix, type, ListOptions.defaults());
  }

  /**
   * Like {@link #list(String,Class)}, with options. Folders are left out, because they have no
   * value.
   */
  public <T> Stream<TypedEntry<T>> list(String prefix, Class<T> type, ListOptions options) {
    return list(prefix, options.values())
        .filter(each -> !each.isFolder())
        .map(
            each ->
                new TypedEntry<>(
                    each.key(),
                    codec.decode(each.key(), each.value().orElseThrow(), type),
                    each.version(),
                    each.expires()));
  }

  /**
   * Counts the keys that begin with a prefix. The result is not a snapshot. A large count may
   * outlast the client's timeout while a node works on it.
   *
   * @param prefix empty for all keys
   */
  public long count(String prefix) {
    return count(prefix, ListOptions.defaults());
  }

  /** Like {@link #count(String)}, with options. With a delimiter, each folder counts as one key. */
  public long count(String prefix, ListOptions options) {
    return size(prefix, options).keys();
  }

  /**
   * Like {@link #count(String, ListOptions)}, but also gives the bytes of the keys and their
   * values. With a delimiter, the contents of folders are not included.
   */
  public Size size(String prefix, ListOptions options) {
    return Pages.size(this, prefix, options);
  }

  /**
   * Deletes the keys that begin with a prefix, page by page. This is not atomic. Keys that are
   * written meanwhile may stay, and the keys of held locks ({@link ListedKey#isLock}) always stay.
   * After an exception some keys may already be deleted; call the method again to delete the rest.
   * The cluster's audit log gets a line with this client and the prefix.
   *
   * @return the number of deleted keys
   * @throws IllegalArgumentException if the prefix is empty
   */
  public long deletePrefix(String prefix) {
    if (prefix.isEmpty()) {
      throw new IllegalArgumentException("an empty prefix would delete all keys");
    }
    send(HttpCall.announcement("delete", prefix));
    return Pages.keys(this, prefix, ListOptions.defaults())
        .map(
            page ->
                page.stream()
                    .filter(key -> !key.isLock())
                    .map(key -> Operation.delete(key.key()))
                    .toList())
        .flatMap(deletes -> batch(deletes).stream())
        .filter(outcome -> unlessAbsent(outcome).isPresent())
        .count();
  }

  /**
   * Watches one key. Unless {@link Watch.Option#NO_WAIT} is given, this returns when the watch has
   * begun, so that no later change is missed.
   *
   * @return the watch, which must be closed
   * @throws NotDoneException if a node refuses the watch, or none begins it within the timeout. See
   *     {@link TrefoilBuilder#awaitCluster}
   */
  public Watch watch(String key, WatchListener listener, Watch.Option... options) {
    return Watch.start(this, Watch.keyScope(key), listener, listener::onChange, List.of(options));
  }

  /**
   * Watches one key, with its values as objects. A malformed value goes to {@link
   * WatchLifecycle#onListenerError}, and the watch continues.
   */
  public <T> Watch watch(
      String key, Class<T> type, TypedListener<T> listener, Watch.Option... options) {
    return Watch.typed(this, Watch.keyScope(key), type, listener, List.of(options));
  }

  /**
   * Like {@link #watch}, for all keys that begin with a prefix.
   *
   * @param prefix empty for all keys
   */
  public Watch watchPrefix(String prefix, WatchListener listener, Watch.Option... options) {
    return Watch.start(
        this, Watch.prefixScope(prefix), listener, listener::onChange, List.of(options));
  }

  /**
   * Like {@link #watch(String,Class,TypedListener,Watch.Option...)}, for all keys that begin with a
   * prefix.
   */
  public <T> Watch watchPrefix(
      String prefix, Class<T> type, TypedListener<T> listener, Watch.Option... options) {
    return Watch.typed(this, Watch.prefixScope(prefix), type, listener, List.of(options));
  }

  /**
   * Copies the keys that begin with a prefix into a map, which a watch then keeps current. This
   * returns when the map is filled.
   *
   * @return the map, which must be closed
   * @throws NotDoneException if the watch cannot begin, or the first listing fails. See {@link
   *     TrefoilBuilder#awaitCluster}
   */
  public <T> LiveMap<T> liveMap(String prefix, Class<T> type) {
    return liveMap(prefix, type, (key, value) -> {});
  }

  /**
   * Like {@link #liveMap(String,Class)}, with a listener.
   *
   * @param listener gets {@code onChange} once after each change of the map, including the first
   *     keys, and {@code onBegin} after each listing. A failed {@code onChange} is not repeated
   */
  public <T> LiveMap<T> liveMap(String prefix, Class<T> type, TypedListener<T> listener) {
    return LiveMap.open(this, prefix, type, listener);
  }

  /**
   * Returns the lock of this name, without acquiring it. The command {@code trefoil lock} uses the
   * same locks.
   *
   * @throws IllegalArgumentException if the name is empty, has more than 480 bytes, or has a part
   *     {@code /.queue}
   */
  public Lock lock(String name) {
    return Lock.named(this, name);
  }

  /**
   * Returns the leader election of this name, which is decided by the {@link #lock} of the same
   * name.
   *
   * @throws IllegalArgumentException if the name is not valid for a lock
   */
  public Election election(String name) {
    return new Election(lock(name));
  }

  /** Like {@link #keepAlive(Map,Duration)}, for one key, with a time to live of 10 s. */
  public Lease keepAlive(String key, Object value) {
    return keepAlive(Map.of(key, value), Lease.DEFAULT_TTL);
  }

  /**
   * Writes keys that live as long as this process, replacing their old values as {@link #put} does.
   * They end together when the lease is closed, or one time to live after its last renewal. The
   * call waits through outages. Each renewal gives the keys new versions, and their media types
   * have a parameter {@code claim} that marks the holder.
   *
   * @param values by key; they must fit into one {@link #transaction(List)}
   * @param ttl at least a second. The lease outlasts a pause or an outage of half this time
   * @return the lease, which must be closed
   * @throws TrefoilException if the cluster rejects the write, the thread is interrupted, or the
   *     client is closed
   */
  public Lease keepAlive(Map<String, ?> values, Duration ttl) {
    return Lease.begin(this, values, ttl);
  }

  /** The endpoints that the client was built with, in their order. */
  public List<URI> endpoints() {
    return transport.endpoints();
  }

  /**
   * Gives Trefoil's own tools the implementation behind this client. Applications do not need it,
   * and it may change in any release.
   *
   * @throws ClassCastException if it has another type
   */
  public <T> T unwrap(Class<T> type) {
    return type.cast(transport);
  }

  Answer.Done send(HttpCall call) {
    return transport.send(call).orElseThrow(TrefoilException::of);
  }

  Transport transport() {
    return transport;
  }

  /**
   * Ends all running calls and watches, and closes the connections. Later calls fail with a {@link
   * NotDoneException}. Held locks and leases are not released: they are reported as lost, and
   * expire.
   */
  @Override
  public void close() {
    transport.close();
  }

  Trefoil timed(WriteOptions options) {
    return options.timeout.map(this::withTimeout).orElse(this);
  }

  Trefoil until(Deadline deadline) {
    return new Trefoil(this, deadline.left());
  }

  /** This client with a timeout of at most this time. */
  Trefoil within(Duration time) {
    return time.compareTo(transport.timeout()) < 0 ? new Trefoil(this, time) : this;
  }

  NotDoneException notDone(String name, String detail) {
    return new NotDoneException(Problems.notDone(name, detail, transport.endpoints().get(0)));
  }

  RefusedException refused(String name, String detail) {
    return new RefusedException(
        Problems.noticed(name, OutcomeKind.REFUSED, detail, transport.endpoints().get(0)));
  }

  /** Restores the thread's interrupt flag, and returns the exception for an interrupted call. */
  NotDoneException interrupted() {
    Thread.currentThread().interrupt();
    return notDone("interrupted", "interrupted before anything was done");
  }

  static <T> Optional<T> unlessAbsent(Outcome<T> outcome) {
    return outcome instanceof Outcome.Refused<T> refused
            && refused.problem().name().equals("not-found")
        ? Optional.empty()
        : Optional.of(outcome.orThrow());
  }
}
