package io.trefoil.client;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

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
  private final Map<String, Optional<Value>> written = new HashMap<>();
  private final List<Operation<?>> writes = new ArrayList<>();

  /** The keys that the function has read, with the classes as which it has read them. */
  private final Map<String, List<Class<?>>> readAs = new HashMap<>();

  /** The keys that were read or written with an expiry. */
  private final Set<String> expiring = new HashSet<>();

  private boolean isOver;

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
    readAs.putIfAbsent(key, new ArrayList<>());
    if (written.containsKey(key)) {
      return written.get(key);
    }
    Optional<Entry> found = read.computeIfAbsent(key, store.until(deadline)::get);
    found.flatMap(Entry::expires).ifPresent(any -> expiring.add(key));
    return found.map(Entry::value);
  }

  /**
   * Like {@link #get(String)}, but returns the value as an object; see {@link
   * Trefoil#get(String,Class)}.
   */
  public <T> Optional<T> get(String key, Class<T> type) {
    Optional<T> object = get(key).map(value -> store.codec.decode(key, value, type));
    requireNonNull(readAs.get(key)).add(type);
    return object;
  }

  /**
   * Writes a value. If the function has read the key, this is an {@link
   * Trefoil#update(String,Class,Function) update}: the key keeps its expiry, and the JSON fields
   * that the class which was read does not know. To replace all that, {@link #delete} the key
   * first.
   */
  public void put(String key, Object value) {
    WriteOptions plain = WriteOptions.defaults();
    boolean keeps = readAs.containsKey(key) && expiring.contains(key);
    put(key, encode(key, value), keeps ? plain.keepTtl() : plain);
  }

  /** Like {@link #put(String,Object)}, but the value expires this long after the commit. */
  public void put(String key, Object value, Duration ttl) {
    put(key, encode(key, value), WriteOptions.defaults().ttl(ttl));
  }

  private Value encode(String key, Object value) {
    return readAs.getOrDefault(key, List.of()).stream()
        .filter(type -> type.isInstance(value))
        .findFirst()
        .flatMap(type -> get(key).map(old -> store.codec.encodeUpdate(key, old, type, value)))
        .orElseGet(() -> store.encode(value));
  }

  private void put(String key, Value value, WriteOptions options) {
    write(Operation.put(key, value).with(options), Optional.of(value));
  }

  /** Deletes the key's value, if it has one. */
  public void delete(String key) {
    write(Operation.delete(key), Optional.empty());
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
    write(
        Operation.add(key, amount).with(options),
        Optional.of(Value.of(Long.toString(sum), "text/plain")));
    return sum;
  }

  <T> T run(Function<Transaction, T> function) {
    try {
      return function.apply(this);
    } finally {
      isOver = true;
    }
  }

  /** For each key that was read, a check that it has not changed. */
  List<Operation<Void>> checks() {
    return read.keySet().stream()
        .map(
            key ->
                requireNonNull(read.get(key))
                    .map(entry -> Operation.checkVersion(key, entry.version()))
                    .orElseGet(() -> Operation.checkAbsent(key)))
        .toList();
  }

  List<Operation<?>> writes() {
    return writes;
  }

  /**
   * The version with which a key was read: empty text for no value, and empty if it was not read.
   */
  Optional<String> versionRead(String key) {
    return Optional.ofNullable(read.get(key)).map(found -> found.map(Entry::version).orElse(""));
  }

  private long sum(String key, long amount) {
    try {
      return Math.addExact(Long.parseLong(get(key).map(Value::text).orElse("0").strip()), amount);
    } catch (NumberFormatException e) {
      throw store.refused("not-a-number", "the value of " + key + " is not a whole number");
    } catch (ArithmeticException e) {
      throw store.refused("number-overflow", "the sum for " + key + " has more than 64 bits");
    }
  }

  private void write(Operation<?> operation, Optional<Value> result) {
    requireRunning();
    if (operation.options.fields.containsKey("ttl")) {
      expiring.add(operation.key());
    }
    writes.add(operation);
    written.put(operation.key(), result);
  }

  private void requireRunning() {
    if (isOver) {
      throw new IllegalStateException("the function of this transaction has already ended");
    }
  }
}
