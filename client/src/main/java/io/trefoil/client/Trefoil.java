package io.trefoil.client;

import io.trefoil.client.http.Answer;
import io.trefoil.client.http.HttpCall;
import io.trefoil.client.http.KeyPath;
import io.trefoil.client.http.RequestProblem;
import io.trefoil.client.http.Transport;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A client for one cluster. It is safe for many threads: make one, and close it at the end.
 *
 * <pre>{@code
 * try (Trefoil store = Trefoil.connect("a:8080", "b:8080", "c:8080")) {
 *   store.put("greeting", "hello");
 *   long visits = store.add("visits", 1);
 * }
 * }</pre>
 *
 * <p>A call that returns was done, once. Otherwise it throws {@link RefusedException}, {@link
 * NotDoneException} or {@link UnknownOutcomeException}. An interrupt ends a call with one of the
 * last two, and stays set. A key is 1 to 512 bytes of UTF-8; another one is an {@link
 * IllegalArgumentException}.
 */
public final class Trefoil implements AutoCloseable {
  private final Transport transport;
  private final Updates updates;
  private final AsyncCalls calls;

  /** Few waiters for locks list their queues at once: a crowd would use up what a node allows. */
  final Semaphore queueListings;

  Trefoil(Transport transport) {
    this.transport = transport;
    this.updates = new Updates();
    this.calls = new AsyncCalls();
    this.queueListings = new Semaphore(2, true);
  }

  private Trefoil(Trefoil origin, Duration timeout) {
    this.transport = origin.transport.withTimeout(timeout);
    this.updates = origin.updates;
    this.calls = origin.calls;
    this.queueListings = origin.queueListings;
  }

  /**
   * A client for these {@linkplain TrefoilBuilder#endpoints(String...) nodes}. It connects when it
   * is first used.
   */
  public static Trefoil connect(String... endpoints) {
    return builder().endpoints(endpoints).build();
  }

  /** Begins a client with a token, TLS or another timeout. */
  public static TrefoilBuilder builder() {
    return new TrefoilBuilder();
  }

  /** This client with another timeout. The two share their connections; closing one closes both. */
  public Trefoil withTimeout(Duration timeout) {
    return new Trefoil(this, WriteOptions.positive("timeout", timeout));
  }

  /** The same calls without blocking. */
  public AsyncTrefoil async() {
    return new AsyncTrefoil(this, calls);
  }

  /** Reads a key; empty if it has no value. It sees every write that was done before. */
  public Optional<Entry> get(String key) {
    return unlessAbsent(run(Operation.get(key)));
  }

  /** Writes a text, which replaces the old value and its expiry. */
  public Written put(String key, String text) {
    return put(key, text, WriteOptions.defaults());
  }

  /** The same with options. */
  public Written put(String key, String text, WriteOptions options) {
    return put(key, Value.of(text), options);
  }

  /** Writes an array of bytes, which replaces the old value and its expiry. */
  public Written put(String key, byte[] bytes) {
    return put(key, bytes, WriteOptions.defaults());
  }

  /** The same with options. */
  public Written put(String key, byte[] bytes, WriteOptions options) {
    return put(key, Value.of(bytes), options);
  }

  /** Writes a value, which replaces the old value and its expiry. */
  public Written put(String key, Value value) {
    return put(key, value, WriteOptions.defaults());
  }

  /** The same with options. */
  public Written put(String key, Value value, WriteOptions options) {
    return run(Operation.put(key, value).with(options)).orThrow();
  }

  /** Writes a text. Refused if the key has a value. */
  public Written create(String key, String text) {
    return create(key, text, WriteOptions.defaults());
  }

  /** The same with options. */
  public Written create(String key, String text, WriteOptions options) {
    return create(key, Value.of(text), options);
  }

  /** Writes an array of bytes. Refused if the key has a value. */
  public Written create(String key, byte[] bytes) {
    return create(key, bytes, WriteOptions.defaults());
  }

  /** The same with options. */
  public Written create(String key, byte[] bytes, WriteOptions options) {
    return create(key, Value.of(bytes), options);
  }

  /** Writes a value. Refused if the key has a value. */
  public Written create(String key, Value value) {
    return create(key, value, WriteOptions.defaults());
  }

  /** The same with options. */
  public Written create(String key, Value value, WriteOptions options) {
    return run(Operation.create(key, value).with(options)).orThrow();
  }

  /** Removes a value, and says whether there was one. */
  public boolean delete(String key) {
    return delete(key, WriteOptions.defaults());
  }

  /** The same with options. */
  public boolean delete(String key, WriteOptions options) {
    return unlessAbsent(run(Operation.delete(key).with(options))).isPresent();
  }

  /**
   * Adds to a number exactly once, and gives the sum. No value counts as 0. Refused if the value is
   * no whole number, or the sum needs more than 64 bits.
   */
  public long add(String key, long amount) {
    return add(key, amount, WriteOptions.defaults());
  }

  /** The same with options. */
  public long add(String key, long amount, WriteOptions options) {
    return run(Operation.add(key, amount).with(options)).orThrow();
  }

  /** Lets a value end after this time from now. Refused if the key has none. */
  public Written expire(String key, Duration ttl) {
    return expire(key, ttl, WriteOptions.defaults());
  }

  /** The same with options. */
  public Written expire(String key, Duration ttl, WriteOptions options) {
    return run(Operation.expire(key, ttl).with(options)).orThrow();
  }

  /** Removes the expiry of a value. Refused if the key has no value. */
  public Written persist(String key) {
    return persist(key, WriteOptions.defaults());
  }

  /** The same with options. */
  public Written persist(String key, WriteOptions options) {
    return run(Operation.persist(key).with(options)).orThrow();
  }

  /**
   * Replaces a value atomically by what a function makes of it, and gives what was written. The
   * function runs again if another client was faster; if it throws, nothing is written. Like {@code
   * put} it removes the key's expiry, unless the options have a {@code ttl}; only {@code get} tells
   * the new one. The other option that it takes is {@code timeout}.
   */
  public Entry update(String key, Function<Optional<Entry>, Value> function) {
    return update(key, function, WriteOptions.defaults());
  }

  /** The same with options. */
  public Entry update(String key, Function<Optional<Entry>, Value> function, WriteOptions options) {
    return updates.run(timed(options), key, function, options);
  }

  /** Carries out one operation, and gives its outcome as a value instead of throwing. */
  public <T> Outcome<T> run(Operation<T> operation) {
    Answer answer = timed(operation.options).transport.send(operation.named().call());
    return answer instanceof Answer.Done done
        ? new Outcome.Done<>(operation.resultOf(done), done)
        : Outcome.Failed.of(((Answer.Failed) answer).problem());
  }

  /**
   * Carries out any number of operations in few requests, within one timeout, and gives their
   * outcomes in the same order. It is no transaction. Operations on one key take effect in their
   * order, each in another request.
   */
  public <T> List<Outcome<T>> batch(List<? extends Operation<? extends T>> operations) {
    return Batches.<T>run(transport, List.copyOf(operations));
  }

  /**
   * The keys that begin with a text, in the order of their bytes. Pages are read as the stream
   * needs them, each with its own timeout. The stream need not be closed.
   */
  public Stream<ListedKey> list(String prefix) {
    return list(prefix, ListOptions.defaults());
  }

  /** The same with options. */
  public Stream<ListedKey> list(String prefix, ListOptions options) {
    return Pages.keys(this, prefix, options).flatMap(List::stream);
  }

  /** How many keys begin with a text. Each page has its own timeout. */
  public long count(String prefix) {
    return count(prefix, ListOptions.defaults());
  }

  /** The same with options. */
  public long count(String prefix, ListOptions options) {
    return Pages.count(this, prefix, options);
  }

  /**
   * Deletes the keys that begin with a text, page by page, and says how many. Keys that are written
   * meanwhile may stay, and {@linkplain ListedKey#isLock held locks} do. After an exception some
   * are deleted; call it again.
   *
   * @throws IllegalArgumentException if the prefix is empty
   */
  public long deletePrefix(String prefix) {
    if (prefix.isEmpty()) {
      throw new IllegalArgumentException("an empty prefix would delete all keys");
    }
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

  /** Watches one key. It returns when the watch has begun, so every later change is reported. */
  public Watch watch(String key, WatchListener listener, Watch.Option... options) {
    return Watch.start(
        this, "key=" + KeyPath.parameter(Operation.checked(key)), listener, List.of(options));
  }

  /** The same for all keys that begin with a text. */
  public Watch watchPrefix(String prefix, WatchListener listener, Watch.Option... options) {
    return Watch.start(this, "prefix=" + KeyPath.parameter(prefix), listener, List.of(options));
  }

  /**
   * The lock of this name, the same as that of {@code trefoil lock}. Nothing is acquired yet.
   *
   * @throws IllegalArgumentException if the name is empty, has more than 480 bytes, or has a part
   *     {@code /.queue}
   */
  public Lock lock(String name) {
    return Lock.named(this, name);
  }

  /** The election that the {@linkplain #lock lock} of this name decides. */
  public Election election(String name) {
    return new Election(lock(name));
  }

  /** Sends any request of the HTTP API, such as one about the cluster, with the same failover. */
  public Answer.Done send(HttpCall call) {
    Answer answer = transport.send(call);
    if (answer instanceof Answer.Failed failed) {
      throw TrefoilException.of(failed.problem());
    }
    return (Answer.Done) answer;
  }

  /** The layer below this one. */
  public Transport transport() {
    return transport;
  }

  /** Ends all calls and watches. Later calls are not done. */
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
    return new NotDoneException(RequestProblem.notDone(name, detail, transport.endpoints().get(0)));
  }

  /** Sets the interrupt again. */
  NotDoneException interrupted() {
    Thread.currentThread().interrupt();
    return notDone("interrupted", "interrupted before anything was done");
  }

  private static <T> Optional<T> unlessAbsent(Outcome<T> outcome) {
    return outcome instanceof Outcome.Refused<T> refused
            && refused.problem().name().equals("not-found")
        ? Optional.empty()
        : Optional.of(outcome.orThrow());
  }
}
