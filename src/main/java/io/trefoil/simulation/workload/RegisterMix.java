package io.trefoil.simulation.workload;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Version;
import io.trefoil.core.model.table.KeyRange;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.OperationList;
import io.trefoil.core.operation.Outcome;
import io.trefoil.simulation.history.ClientCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// Several clients use a few keys at a time with all kinds of operations: unconditional writes,
/// creates, updates, deletes, compare-and-set, adds, new expiries and reads. Every third key also
/// gets [RedisCalls]. Some writes are repeated with an Idempotency-Key until they are known to be
/// done. After a number of operations a key is replaced by a new one, so that each history is short
/// enough for an exact check. Every key's history must be linearizable, including the final reads.
public final class RegisterMix implements Workload {

  private static final int FINAL_CLIENT = 1_000;
  private static final int MAX_LISTED = 30;
  private static final int MAX_ADDED = 1_000;
  private static final int ANY_DIGITS = 20;
  private static final int FEW_DIGITS = 3;
  private static final long MAX_TTL_MILLIS = 3_000;

  private final Shape shape;
  private final Map<Key, Integer> used = new LinkedHashMap<>();
  private final Map<Key, Version> seen = new LinkedHashMap<>();
  private final List<Key> current = new ArrayList<>();

  /// How the last operation on a key ended, if it should have ended otherwise.
  private final Map<Key, Optional<Outcome>> unserved = new LinkedHashMap<>();

  private Optional<Key> last = Optional.empty();
  private int values;
  private int busy;
  private int extraKeys;

  /// The size of the workload.
  ///
  /// @param clients the number of clients, each with at most one operation under way
  /// @param keysAtOnce the number of keys used at the same time
  /// @param keys the total number of keys
  /// @param operations the number of operations on each key
  /// @param pause the mean time from an answer to the client's next operation
  /// @param together whether every second operation uses the key of the operation before, so that
  ///   there is contention even with many keys
  /// @param retriedShare one write in so many carries an Idempotency-Key and is repeated until it
  ///   is known to be done
  /// @param listed the share of listings, 0 to 1; each is one operation more
  /// @param expiring the share of writes whose values expire, 0 to 1
  public record Shape(
      int clients,
      int keysAtOnce,
      int keys,
      int operations,
      Duration pause,
      boolean together,
      int retriedShare,
      double listed,
      double expiring) {

    /// A mix without listings, whose values never expire.
    public Shape(
        int clients,
        int keysAtOnce,
        int keys,
        int operations,
        Duration pause,
        boolean together,
        int retriedShare) {
      this(clients, keysAtOnce, keys, operations, pause, together, retriedShare, 0, 0);
    }

    /// The same mix with listings, and with values that expire.
    public Shape with(double listings, double expiries) {
      return new Shape(
          clients, keysAtOnce, keys, operations, pause, together, retriedShare, listings, expiries);
    }
  }

  /// A mix of that size.
  public RegisterMix(Shape shape) {
    this.shape = shape;
  }

  @Override
  public void start(Clients clients) {
    busy = shape.clients();
    for (int client = 0; client < shape.clients(); client++) {
      next(clients, client);
    }
  }

  @Override
  public boolean isDone() {
    return busy == 0;
  }

  /// Reads each key, and writes those that have a value once more.
  @Override
  public void finish(Clients clients) {
    for (Key key : used.keySet()) {
      unserved.put(key, Optional.empty());
      clients.ask(
          FINAL_CLIENT,
          new Operation.Get(key, Consistency.LINEARIZABLE),
          outcome -> {
            unserved.put(key, outcome);
            if (outcome.orElse(null) instanceof Outcome.Found(var record, _)) {
              record.ifPresentOrElse(
                  found -> replace(clients, key, found), () -> unserved.remove(key));
            }
          });
    }
  }

  private void replace(Clients clients, Key key, Record found) {
    clients.ask(
        FINAL_CLIENT,
        put(key, new Condition.VersionIn(List.of(found.version()))),
        outcome -> {
          unserved.put(key, outcome);
          if (outcome.orElse(null) instanceof Outcome.Done) {
            unserved.remove(key);
          }
        });
  }

  @Override
  public Optional<String> check() {
    return unserved.isEmpty()
        ? Optional.empty()
        : Optional.of("after all faults were healed these keys were not served: " + unserved);
  }

  private void next(Clients clients, int client) {
    if (happens(shape.listed(), clients.random())) {
      clients.list(client, range(clients.random()), used.keySet(), () -> goOn(clients, client));
    } else {
      operate(clients, client);
    }
  }

  private void goOn(Clients clients, int client) {
    clients.after(pause(clients.random()), () -> operate(clients, client));
  }

  private static boolean happens(double share, RandomGenerator random) {
    return share > 0 && random.nextDouble() < share;
  }

  /// All keys, or those that begin like some key; with or without bounds, in either direction; from
  /// the first or behind some key.
  private PendingListing.Range range(RandomGenerator random) {
    List<Key> keys = List.copyOf(used.keySet());
    if (keys.isEmpty()) {
      return new PendingListing.Range("", KeyRange.ALL, Optional.empty(), MAX_LISTED);
    }
    String like = keys.get(random.nextInt(keys.size())).text();
    String prefix = like.substring(0, random.nextInt(like.length() + 1));
    Optional<Key> one = maybeOneOf(keys, random);
    Optional<Key> other = maybeOneOf(keys, random);
    boolean isReverse = random.nextBoolean();
    KeyRange bounds =
        KeyRange.areInOrder(one, other)
            ? new KeyRange(one, other, isReverse)
            : new KeyRange(other, one, isReverse);
    return new PendingListing.Range(
        prefix, bounds, maybeOneOf(keys, random), random.nextInt(1, MAX_LISTED + 1));
  }

  private static Optional<Key> maybeOneOf(List<Key> keys, RandomGenerator random) {
    return random.nextInt(3) == 0
        ? Optional.of(keys.get(random.nextInt(keys.size())))
        : Optional.empty();
  }

  private void operate(Clients clients, int client) {
    Optional<Key> key = choose(clients.random());
    if (key.isEmpty()) {
      busy--;
      return;
    }
    send(
        clients,
        client,
        operation(key.get(), clients.random()),
        clients.random().nextInt(shape.retriedShare()) == 0,
        _ -> clients.after(pause(clients.random()), () -> next(clients, client)));
  }

  /// One more key that is listed, and read in the end.
  Key newKey() {
    var key = new Key("key" + used.size());
    used.put(key, 0);
    return key;
  }

  /// Like [#newKey], but the key does not count among those of the [Shape].
  Key extraKey() {
    extraKeys++;
    return newKey();
  }

  /// Sends an operation, perhaps with a time to live.
  ///
  /// @param isRetried whether a change has an Idempotency-Key. Clients of Redis have none
  void send(
      Clients clients,
      int client,
      Operation operation,
      boolean isRetried,
      Consumer<Optional<Outcome>> then) {
    Consumer<Optional<Outcome>> learn =
        outcome ->
            outcome
                .flatMap(ClientCall::versionIn)
                .ifPresent(version -> seen.put(operation.key(), version));
    long ttlMillis = ttlMillis(operation, clients.random());
    if (isRetried
        && (operation instanceof Operation.BuiltIn
            || operation instanceof OperationList list && list.mayWrite())) {
      clients.askUntilKnown(client, operation, ttlMillis, learn.andThen(then));
    } else {
      clients.ask(client, operation, ttlMillis, learn.andThen(then));
    }
  }

  long ttlMillis(Operation operation, RandomGenerator random) {
    boolean expires =
        switch (operation) {
          case Operation.Put _, Operation.Add _ -> happens(shape.expiring(), random);
          case Operation.Expire _ -> shape.expiring() > 0 && random.nextBoolean();
          case Operation _ -> false;
        };
    return expires ? random.nextLong(1, MAX_TTL_MILLIS) : 0;
  }

  private Duration pause(RandomGenerator random) {
    return Duration.ofNanos((long) (shape.pause().toNanos() * random.nextExponential()));
  }

  private Optional<Key> choose(RandomGenerator random) {
    current.removeIf(key -> used.get(key) >= shape.operations());
    while (current.size() < shape.keysAtOnce() && used.size() < shape.keys() + extraKeys) {
      current.add(newKey());
    }
    if (current.isEmpty()) {
      return Optional.empty();
    }
    boolean again = shape.together() && last.filter(current::contains).isPresent();
    Key key =
        again && random.nextBoolean()
            ? last.orElseThrow()
            : current.get(random.nextInt(current.size()));
    last = Optional.of(key);
    used.merge(key, 1, Integer::sum);
    return last;
  }

  /// An operation of any kind.
  Operation operation(Key key, RandomGenerator random) {
    if (key.text().hashCode() % 3 == 0 && random.nextInt(3) > 0) {
      long ttlMillis = shape.expiring() > 0 ? random.nextLong(1, MAX_TTL_MILLIS) : 0;
      return RedisCalls.any(key, lastSeen(key), ttlMillis, random);
    }
    return switch (random.nextInt(16)) {
      case 0, 1 -> new Operation.Get(key, Consistency.LINEARIZABLE);
      case 2 -> new Operation.Get(key, Consistency.ONE);
      case 3, 4, 5 -> put(key, new Condition.Always());
      case 6 -> put(key, new Condition.Absent());
      case 7 -> put(key, new Condition.Present());
      case 8 -> new Operation.Delete(key, new Condition.Present());
      case 9 -> new Operation.Delete(key, lastSeen(key));
      case 10, 11 -> add(key, random);
      case 12 -> unusualAdd(key, random);
      case 13 ->
          new Operation.Expire(key, random.nextBoolean() ? new Condition.Present() : lastSeen(key));
      default -> put(key, lastSeen(key));
    };
  }

  /// Amounts differ, so that a sum shows which adds it includes.
  static Operation add(Key key, RandomGenerator random) {
    return new Operation.Add(
        key, random.nextInt(-MAX_ADDED, MAX_ADDED), ANY_DIGITS, new Condition.Always());
  }

  /// An add that is likely to overflow, to be too large, to be out of bounds, or to be refused.
  Operation unusualAdd(Key key, RandomGenerator random) {
    return switch (random.nextInt(4)) {
      case 2 -> new Operation.Add(key, 1, ANY_DIGITS, new Condition.Always(), 0, MAX_ADDED);
      case 0 -> new Operation.Add(key, Long.MAX_VALUE, ANY_DIGITS, new Condition.Always());
      case 1 -> new Operation.Add(key, 1, FEW_DIGITS, new Condition.Always());
      default -> new Operation.Add(key, 1, ANY_DIGITS, lastSeen(key));
    };
  }

  /// Three of four values are numbers.
  Operation put(Key key, Condition condition) {
    String text = ++values % 4 == 0 ? "v" + values : values + "00000";
    return new Operation.Put(key, Values.of(text), condition);
  }

  Condition lastSeen(Key key) {
    Version version = seen.get(key);
    return version == null ? new Condition.Present() : new Condition.VersionIn(List.of(version));
  }
}
