package io.trefoil.simulation.workload;

import io.trefoil.core.model.Key;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.OperationList;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Clients run transactions, Redis commands and scripts on a few keys, and use the same keys with
/// all operations of a [RegisterMix], which also lists them. Snapshots are taken in the middle of
/// that. After a while they go on with new keys, so that each history is short enough for an exact
/// check.
public final class Transactions implements Workload {
  private static final int FIRST_CLIENT = 200;
  private static final int CLIENTS = 5;
  private static final int KEYS = 4;
  private static final int MAX_OPERATIONS = 4;
  private static final int CALLS_PER_GROUP = 80;

  /// Clients come in bursts, so that they meet although a run is cheap.
  private static final long PERIOD_NANOS = Duration.ofMillis(700).toNanos();

  private static final int CALLS_PER_BURST = 3;

  /// After so many unknown outcomes the clients take new keys: each can double the checker's work.
  private static final int MAX_UNKNOWN = 4;

  /// One of so many calls is soon followed by a snapshot.
  private static final int CALLS_PER_SNAPSHOT = 3;

  private static final long MAX_SNAPSHOT_DELAY_NANOS = Duration.ofMillis(20).toNanos();

  private final RegisterMix mix;
  private final Workload others;
  private List<Key> keys = List.of();
  private int calls;
  private int unknown;

  /// @param others runs `mix`, and perhaps more. The transactions go on for as long as it does
  public Transactions(RegisterMix mix, Workload others) {
    this.mix = mix;
    this.others = others;
  }

  @Override
  public void start(Clients clients) {
    clients.varyTimeouts();
    others.start(clients);
    for (int client = FIRST_CLIENT; client < FIRST_CLIENT + CLIENTS; client++) {
      clients.keepConnection(client);
      operate(clients, client, CALLS_PER_BURST);
    }
  }

  @Override
  public boolean isDone() {
    return others.isDone();
  }

  /// The mix reads all keys, so none may be locked any more. All clients contend once more.
  @Override
  public void finish(Clients clients) {
    others.finish(clients);
    takeNewKeys();
    for (int client = FIRST_CLIENT; client < FIRST_CLIENT + CLIENTS; client++) {
      clients.ask(client, transaction(clients.random()), _ -> {});
    }
  }

  @Override
  public Optional<String> check() {
    return others.check();
  }

  private void operate(Clients clients, int client, int left) {
    if (left == 0) {
      clients.after(
          Duration.ofNanos(PERIOD_NANOS - clients.world().nanos() % PERIOD_NANOS),
          () -> operate(clients, client, CALLS_PER_BURST));
      return;
    }
    if (keys.isEmpty() || ++calls > CALLS_PER_GROUP || unknown >= MAX_UNKNOWN) {
      takeNewKeys();
    }
    if (clients.random().nextInt(CALLS_PER_SNAPSHOT) == 0) {
      clients.after(
          Duration.ofNanos(clients.random().nextLong(MAX_SNAPSHOT_DELAY_NANOS)),
          () -> PendingSnapshot.begin(clients, keys));
    }
    Operation operation = next(clients.random());
    mix.send(
        clients,
        client,
        operation,
        clients.random().nextBoolean(),
        outcome -> {
          boolean isUnknown = outcome.isEmpty() || outcome.get() instanceof Outcome.Unknown;
          unknown += isUnknown && keys.contains(operation.key()) ? 1 : 0;
          operate(clients, client, left - 1);
        });
  }

  private void takeNewKeys() {
    keys = Stream.generate(mix::extraKey).limit(KEYS).toList();
    calls = 0;
    unknown = 0;
  }

  private Operation next(RandomGenerator random) {
    return switch (random.nextInt(8)) {
      case 6, 7 -> RedisCalls.onSeveral(keys, random);
      case 0, 1 -> mix.operation(anyKey(random), random);
      case 2 -> new OperationList(keys.stream().map(Transactions::get).map(Request::of).toList());
      default -> transaction(random);
    };
  }

  /// The values that a transaction gives an expiry end together.
  private Operation transaction(RandomGenerator random) {
    long ttlMillis = random.nextLong(1, 2 * PERIOD_NANOS / 1_000_000);
    return new OperationList(
        Stream.generate(() -> part(anyKey(random), random))
            .limit(random.nextInt(2, MAX_OPERATIONS + 1))
            .map(
                part ->
                    Request.of(part)
                        .expiringAfter(mix.ttlMillis(part, random) == 0 ? 0 : ttlMillis))
            .toList());
  }

  /// Few operations can fail, or hardly any transaction would commit.
  private Operation part(Key key, RandomGenerator random) {
    return switch (random.nextInt(20)) {
      case 0 ->
          new Operation.Check(
              key, random.nextBoolean() ? new Condition.Absent() : mix.lastSeen(key));
      case 1 -> mix.put(key, mix.lastSeen(key));
      case 2 -> new Operation.Expire(key, new Condition.Present());
      case 3 -> mix.unusualAdd(key, random);
      case 4, 5, 6 -> new Operation.Delete(key, new Condition.Always());
      case 7, 8, 9, 10 -> get(key);
      case 11, 12, 13 -> RegisterMix.add(key, random);
      default -> mix.put(key, new Condition.Always());
    };
  }

  private Key anyKey(RandomGenerator random) {
    return keys.get(random.nextInt(KEYS));
  }

  private static Operation get(Key key) {
    return new Operation.Get(key, Consistency.LINEARIZABLE);
  }
}
