package io.trefoil.client;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What the function of {@link Trefoil#transaction(Function)} reads and writes through. The first
 * read of a key asks the cluster. Writes stay in this object until the function has returned, and
 * later reads see them.
 *
 * <p>It is not thread-safe. After the function has ended, its methods throw {@link
 * IllegalStateException}.
 */
public final class Transaction {
  private final Trefoil store;
  private final Deadline deadline;
  private final Map<String, Optional<Entry>> read = new LinkedHashMap<>();

  /** The last write of each key, which alone is sent. */
  private final Map<String, Write> written = new LinkedHashMap<>();

  /** The keys that the function has read, with the objects that it got, the latest first. */
  private final Map<String, Deque<Edit<?>>> edits = new HashMap<>();

  private final IdentityHashMap<Object, Edit<?>> origins = new IdentityHashMap<>();

  private boolean isOver;

  /**
   * @param value empty for a deletion
   */
  private record Write(Optional<Value> value, WriteOptions expiry) {}

  Transaction(Trefoil store, Deadline deadline) {
    this.store = store;
    this.deadline = deadline;
  }

  /**
   * Reads a key. The transaction commits only if the key is still as it was read.
   *
   * @return the value; empty if the key has none
   */
  public Optional<Value> get(String key) {
    requireRunning();
    edits.putIfAbsent(key, new ArrayDeque<>());
    Write write = written.get(key);
    return write != null
        ? write.value
        : read.computeIfAbsent(key, store.until(deadline)::get).map(Entry::value);
  }

  /**
   * Like {@link #get(String)}, but returns the value as an object; see {@link
   * Trefoil#get(String,Class)}.
   */
  public <T> Optional<T> get(String key, Class<T> type) {
    Optional<Edit<T>> edit = get(key).map(value -> new Edit<>(store.codec, key, value, type));
    edit.ifPresent(requireNonNull(edits.get(key))::push);
    edit.ifPresent(it -> origins.put(it.object, it));
    return edit.map(it -> it.object);
  }

  /**
   * Writes a value. If the function has read the key, the key keeps its expiry. If it has read the
   * key as this value's class, this is an {@link Trefoil#update(String,Class,Function) update},
   * which changes only what differs. An object that was read from another key keeps the JSON of
   * that key. To replace everything, {@link #delete} the key first.
   */
  public void put(String key, Object value) {
    WriteOptions expiry = edits.containsKey(key) ? keptExpiry(key) : WriteOptions.defaults();
    write(key, Optional.of(encode(key, value)), expiry);
  }

  /** Like {@link #put(String,Object)}, but the value expires this long after the commit. */
  public void put(String key, Object value, Duration ttl) {
    write(key, Optional.of(encode(key, value)), WriteOptions.defaults().ttl(ttl));
  }

  private WriteOptions keptExpiry(String key) {
    if (written.containsKey(key)) {
      return written.get(key).expiry;
    }
    boolean expires = read.getOrDefault(key, Optional.empty()).flatMap(Entry::expires).isPresent();
    return expires ? WriteOptions.defaults().keepTtl() : WriteOptions.defaults();
  }

  /** A key that was read without a class counts as read as text and as bytes. */
  private Value encode(String key, Object value) {
    Edit<?> origin = origins.get(value);
    Deque<Edit<?>> earlier = edits.get(key);
    if (origin != null && origin.hasRead(value) && (earlier == null || !earlier.contains(origin))) {
      return origin.write(value); // It was read from another key, and takes its fields along.
    }
    Value current = earlier == null ? null : get(key).orElse(null);
    if (earlier == null || current == null) {
      return store.encode(value);
    }
    if (earlier.isEmpty() && ValueCodec.isPlain(value.getClass())) {
      return new Edit<>(store.codec, key, current, Value.class).write(value);
    }
    return earlier.stream()
        .filter(edit -> edit.object == value)
        .findFirst()
        .or(() -> fitting(earlier, value))
        .map(edit -> edit.on(current).write(value))
        .orElseGet(() -> store.encode(value));
  }

  /** Of several reads of a key, that one counts from which the value has parts. */
  private static Optional<Edit<?>> fitting(Deque<Edit<?>> earlier, Object value) {
    List<Edit<?>> all = earlier.stream().filter(edit -> edit.fits(value)).toList();
    return all.stream()
        .filter(edit -> all.size() == 1 || edit.sharesPartsWith(value))
        .findFirst()
        .or(() -> all.stream().findFirst());
  }

  /** Deletes the key's value, if it has one. */
  public void delete(String key) {
    write(key, Optional.empty(), WriteOptions.defaults());
  }

  /**
   * Reads the key's number, and adds to it; see {@link Trefoil#add(String,long)}.
   *
   * @return the sum
   * @throws RefusedException if the value is not a whole number, or the sum does not fit a long
   */
  public long add(String key, long amount) {
    return add(key, amount, WriteOptions.defaults());
  }

  /**
   * Like {@link #add(String,long)}, with the options {@code min}, {@code max} and {@code ttl}.
   *
   * @throws RefusedException also if the sum is out of bounds
   */
  public long add(String key, long amount, WriteOptions options) {
    options.requireOnly("an addition in a transaction function", "min", "max", "ttl");
    long sum = sum(key, amount);
    if (!options.allowsSum(sum)) {
      throw store.refused(
          "out-of-bounds", "the sum for " + key + ", " + sum + ", is out of bounds");
    }
    WriteOptions expiry = get(key).isPresent() ? keptExpiry(key) : options.onlyTtl();
    write(key, Optional.of(Value.of(Long.toString(sum), "text/plain")), expiry);
    return sum;
  }

  <T> T run(Function<Transaction, T> function) {
    try {
      return function.apply(this);
    } finally {
      isOver = true;
    }
  }

  Set<String> writtenKeys() {
    return written.keySet();
  }

  /**
   * One operation for each key, which requires that the key is still as it was read.
   *
   * @param withWrites false to check the reads only
   */
  List<Operation<?>> operations(boolean withWrites) {
    Set<String> keys = new LinkedHashSet<>(read.keySet());
    keys.addAll(withWrites ? written.keySet() : Set.of());
    return keys.stream()
        .<Operation<?>>map(key -> operation(key, withWrites ? written.get(key) : null))
        .toList();
  }

  private Operation<?> operation(String key, @Nullable Write write) {
    Optional<String> version = versionRead(key);
    boolean wasAbsent = version.equals(Optional.of(""));
    if (write == null || write.value.isEmpty() && wasAbsent) {
      return wasAbsent
          ? Operation.checkAbsent(key)
          : Operation.checkVersion(key, version.orElseThrow());
    }
    return write
        .value
        .map(value -> Operation.put(key, value))
        .orElseGet(() -> Operation.delete(key))
        .with(
            wasAbsent
                ? write.expiry.ifAbsent()
                : version.map(write.expiry::ifVersion).orElse(write.expiry));
  }

  /**
   * The version with which a key was read: empty text for no value, and empty if it was not read.
   */
  Optional<String> versionRead(String key) {
    return Optional.ofNullable(read.get(key)).map(found -> found.map(Entry::version).orElse(""));
  }

  private long sum(String key, long amount) {
    try {
      String text = get(key).map(value -> new String(value.bytes(), US_ASCII)).orElse("0");
      return Math.addExact(Long.parseLong(text.strip()), amount);
    } catch (NumberFormatException e) {
      throw store.refused("not-a-number", "the value of " + key + " is not a whole number");
    } catch (ArithmeticException e) {
      throw store.refused("number-overflow", "the sum for " + key + " has more than 64 bits");
    }
  }

  private void write(String key, Optional<Value> value, WriteOptions expiry) {
    requireRunning();
    written.put(Operation.checked(key), new Write(value, expiry));
  }

  private void requireRunning() {
    if (isOver) {
      throw new IllegalStateException("the function of this transaction has already ended");
    }
  }
}
