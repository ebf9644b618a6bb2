package io.trefoil.simulation.workload;

import io.trefoil.core.machine.Command;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Version;
import io.trefoil.core.model.table.KeyChange;
import io.trefoil.core.model.table.KeyScope;
import io.trefoil.core.model.table.ListedKey;
import io.trefoil.core.model.table.WatchedKeys;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.ListRequest;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.WatchEvent;
import io.trefoil.simulation.history.ClientCall;
import io.trefoil.simulation.history.History;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.Host.Status;
import io.trefoil.simulation.world.World;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/// A client that keeps a copy of the store, as caches do. It watches all keys, a prefix or one key,
/// with or without values, and lists them when it may have missed something. From time to time it
/// goes on at another node. When nothing changes any more, its copy must equal the store, and it
/// must be able to go on.
public final class Mirror {

  private static final Duration RETRY = Duration.ofMillis(200);
  private static final Duration MAX_STAY = Duration.ofSeconds(20);
  private static final long TIMEOUT_MILLIS = 3_000;
  private static final int PAGE = 20;
  private static final int QUIET = 3;

  /// One in this many resumed connections ends before its first changes.
  private static final int SHORT = 4;

  /// One in this many moves of a mirror that [#comeAndGo] has started is a pause of up to
  /// [#MAX_PAUSE]. That is long enough for the nodes to stop following its keys.
  private static final int PAUSING = 3;

  private static final Duration MAX_PAUSE = Duration.ofSeconds(90);

  private final World world;
  private final History history;
  private final RandomGenerator random;
  private final Map<Key, Known> copy = new TreeMap<>();

  /// The keys of which a change was told since the last beginning.
  private final Set<Key> told = new LinkedHashSet<>();

  private final ToldChanges checker;
  private final boolean values;
  private WatchedKeys keys = new WatchedKeys.WithPrefix("");
  private boolean mayPause;

  /// How many more connections in a row must resume without events; see [#rest].
  private int quietWanted;

  private Optional<String> position = Optional.empty();

  /// Ends the watch of this connection.
  private Runnable leave = () -> {};

  /// The number of the connection. What belongs to an earlier one is void.
  private int connection;

  private boolean isComplete;
  private int beginnings;

  /// What the copy has of a key.
  ///
  /// @param expiresAtMillis the key is absent from this time on, in milliseconds since 1970; 0 for
  ///   never
  private record Known(Version version, long expiresAtMillis) {

    boolean isVisibleAt(long wallMillis) {
      return expiresAtMillis == 0 || wallMillis < expiresAtMillis;
    }
  }

  /// A mirror of a world. [#connect] starts it.
  ///
  /// @param history records the values that it is told
  /// @param checker of this mirror alone
  public Mirror(World world, History history, RandomGenerator random, ToldChanges checker) {
    this.checker = checker;
    this.values = random.nextBoolean();
    this.world = world;
    this.history = history;
    this.random = random;
  }

  /// Starts a mirror of some keys only, in place of [#connect].
  public void connect(WatchedKeys some) {
    keys = some;
    connect();
  }

  /// Starts a mirror of a key that is in use, or of a prefix of that key. It sometimes pauses.
  public void comeAndGo() {
    List<ClientCall> calls = history.calls();
    String key = calls.isEmpty() ? "key0" : calls.getLast().operation().key().text();
    mayPause = true;
    connect(
        random.nextBoolean()
            ? new WatchedKeys.One(new Key(key))
            : new WatchedKeys.WithPrefix(key.substring(0, key.length() - random.nextInt(2))));
  }

  /// Watches at any running node.
  public void connect() {
    int own = ++connection;

    Host host = world.hosts().get(random.nextInt(world.hosts().size()));
    if (host.status() == Status.DOWN) {
      retry(own);
      return;
    }
    long number =
        world.watch(
            host,
            given -> new Command.Watch(given, keys, position, values, TIMEOUT_MILLIS),
            event -> {
              if (own == connection) {
                take(event, own);
              }
            });
    leave = () -> world.unwatch(host, number);
    world.after(
        Duration.ofNanos(random.nextLong(MAX_STAY.toNanos())),
        () -> {
          if (own != connection) {
            return;
          }
          if (mayPause && random.nextInt(PAUSING) == 0) {
            leave.run();
            retry(++connection, Duration.ofNanos(random.nextLong(MAX_PAUSE.toNanos())));
          } else {
            move();
          }
        });
  }

  /// The cluster is at rest. The mirror now changes its node until it was resumed several times in
  /// a row without events.
  public void rest() {
    quietWanted = QUIET;
    mayPause = false;
    move();
  }

  private void move() {
    leave.run();
    connect();
  }

  /// Leaves now, as a client that polls does.
  private void moveSoon() {
    leave.run();
    retry(++connection);
  }

  private void retry(int own) {
    retry(own, RETRY);
  }

  private void retry(int own, Duration delay) {
    world.after(
        delay,
        () -> {
          if (own == connection) {
            connect();
          }
        });
  }

  private void take(Optional<WatchEvent> event, int own) {
    switch (event.orElse(null)) {
      case WatchEvent.Began(boolean isResumed, String now) -> {
        position = Optional.of(now);
        if (!isResumed) {
          beginnings++;
          isComplete = false;
          copy.clear();
          told.clear();
          checker.resync();
          list(Optional.empty(), beginnings);
          if (quietWanted > 0) {
            quietWanted = QUIET;
            moveSoon();
          }
        } else if (random.nextInt(SHORT) == 0) {
          move();
        }
      }
      case WatchEvent.Changed changed -> take(changed);
      case WatchEvent.CaughtUp(String now) -> {
        position = Optional.of(now);
        if (quietWanted > 0 && --quietWanted > 0) {
          move();
        }
      }
      case WatchEvent.Failed _ -> retry(own);
      case null -> retry(own);
    }
  }

  /// A connection may break between the changes and their position.
  private void take(WatchEvent.Changed event) {
    for (KeyChange change : event.changes()) {
      if (!keys.contains(change.key())) {
        world.violated("a watcher is told only of its keys", change + " for " + keys);
      }
      checker.check(change);
      if (values) {
        checker.checkValue(change, Optional.ofNullable(event.records().get(change.key())));
      }
      apply(change);
    }
    boolean isLeaving = random.nextInt(SHORT * SHORT) == 0;
    if (!event.position().isEmpty() && !(isLeaving && random.nextBoolean())) {
      position = Optional.of(event.position());
    }
    if (quietWanted > 0 && !event.position().isEmpty()) {
      quietWanted = QUIET;
      moveSoon();
    } else if (isLeaving) {
      move();
    }
  }

  private void apply(KeyChange change) {
    Key key = change.key();
    told.add(key);
    if (change.kind() == KeyChange.Kind.PUT) {
      copy.put(key, new Known(change.version(), change.expiresAtMillis()));
      history.tell(key, change.version(), world.nanos());
    } else {
      copy.remove(key);
    }
  }

  /// Lists the next keys. What was told meanwhile is newer.
  private void list(Optional<Key> after, int beginning) {
    Host host = world.hosts().get(random.nextInt(world.hosts().size()));
    if (beginning != beginnings) {
      return;
    }
    if (host.status() == Status.DOWN) {
      world.after(RETRY, () -> list(after, beginning));
      return;
    }
    world.ask(
        host,
        new ListRequest(new KeyScope.WithPrefix(""), after, PAGE, TIMEOUT_MILLIS, false),
        answer -> {
          if (answer.orElse(null) instanceof Outcome.Listed(var page, var next, _)) {
            page.forEach(listed -> take(listed, beginning));
            if (next.isPresent()) {
              list(next, beginning);
            } else {
              isComplete |= beginning == beginnings;
            }
          } else {
            world.after(RETRY, () -> list(after, beginning));
          }
        });
  }

  private void take(ListedKey listed, int beginning) {
    if (listed.version().isEmpty()) {
      read(listed.key(), beginning);
    } else {
      Version version = listed.version().get();
      learn(listed.key(), Optional.of(new Known(version, listed.expiresAtMillis())), beginning);
    }
  }

  private void learn(Key key, Optional<Known> found, int beginning) {
    if (beginning == beginnings && !told.contains(key)) {
      found.ifPresentOrElse(known -> copy.put(key, known), () -> copy.remove(key));
    }
  }

  private void read(Key key, int beginning) {
    Host host = world.hosts().get(random.nextInt(world.hosts().size()));
    Request request = Request.of(new Operation.Get(key, Consistency.LINEARIZABLE));
    boolean isAsked =
        world.ask(
            host,
            request,
            outcome -> {
              if (outcome.orElse(null) instanceof Outcome.Found(var record, _)) {
                learn(key, record.map(Mirror::known), beginning);
              } else {
                world.after(RETRY, () -> read(key, beginning));
              }
            });
    if (!isAsked) {
      world.after(RETRY, () -> read(key, beginning));
    }
  }

  private static Known known(Record record) {
    return new Known(record.version(), record.expiresAtMillis());
  }

  /// How often it was told to list its keys.
  public int beginnings() {
    return beginnings;
  }

  /// How the copy differs from the store; empty if it does not. A value is left out if it had
  /// already expired for a node whose time was wrong: that node did not list it.
  ///
  /// @param store the record of each key that has a value
  /// @param wallMillis the true time, milliseconds since 1970
  /// @param errorMillis how wrong the nodes' times have been
  public Optional<String> difference(Map<Key, Record> store, long wallMillis, long errorMillis) {
    if (quietWanted > 0) {
      return Optional.of("it is not resumed without events at " + position.orElse(""));
    }
    if (!isComplete) {
      return Optional.of("it has not listed the keys yet");
    }
    Map<Key, Version> expected = new TreeMap<>();
    store.forEach((key, record) -> expected.put(key, record.version()));
    Map<Key, Version> visible = new TreeMap<>();
    copy.forEach(
        (key, known) -> {
          if (known.isVisibleAt(wallMillis)) {
            visible.put(key, known.version());
          }
        });
    Set<Key> all = new TreeSet<>(expected.keySet());
    all.addAll(visible.keySet());
    List<String> different =
        all.stream()
            .filter(keys::contains)
            .filter(key -> !Objects.equals(visible.get(key), expected.get(key)))
            .filter(
                key ->
                    !store.containsKey(key) || store.get(key).visibleAt(wallMillis + errorMillis))
            .map(key -> key + " is " + expected.get(key) + " and not " + visible.get(key))
            .toList();
    return different.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", different));
  }
}
