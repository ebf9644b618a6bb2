package io.trefoil.simulation.workload;

import io.trefoil.core.model.Key;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// A crowd of clients uses one key, beside a [RegisterMix]. They come in bursts, so that rounds are
/// full and a run is still cheap. Most changes have an Idempotency-Key, so their outcomes move to
/// the idempotency table before they are asked for again.
public final class BusyKeys implements Workload {

  private static final int FIRST_CLIENT = 100;
  private static final long PERIOD_NANOS = Duration.ofSeconds(2).toNanos();
  private static final int OPERATIONS_PER_BURST = 100;
  private static final int OPERATIONS_PER_KEY = 300;
  private static final int ONE_NOT_RETRIED_IN = 4;
  private static final int ONE_MORE_ADD_IN = 3;

  /// After so many unknown outcomes the crowd takes a new key: each can double the checker's work.
  private static final int MAX_UNKNOWN = 4;

  private final RegisterMix mix;
  private final int crowd;
  private Key key;
  private int operations;
  private int unknown;

  /// @param mix the other clients; the crowd goes on for as long as they do
  /// @param crowd how many clients share the busy key
  public BusyKeys(RegisterMix mix, int crowd) {
    this.mix = mix;
    this.crowd = crowd;
    this.key = mix.newKey();
  }

  @Override
  public void start(Clients clients) {
    mix.start(clients);
    for (int client = 0; client < crowd; client++) {
      clients.keepConnection(FIRST_CLIENT + client);
      burst(clients, FIRST_CLIENT + client);
    }
  }

  @Override
  public boolean isDone() {
    return mix.isDone();
  }

  /// The whole crowd adds to one more key.
  @Override
  public void finish(Clients clients) {
    mix.finish(clients);
    Key last = mix.newKey();
    for (int client = 0; client < crowd; client++) {
      clients.ask(FIRST_CLIENT + client, RegisterMix.add(last, clients.random()), _ -> {});
    }
  }

  @Override
  public Optional<String> check() {
    return mix.check();
  }

  private void awaitBurst(Clients clients, int client) {
    clients.after(
        Duration.ofNanos(PERIOD_NANOS - clients.world().nanos() % PERIOD_NANOS),
        () -> burst(clients, client));
  }

  private void burst(Clients clients, int client) {
    operate(clients, client, Math.ceilDiv(OPERATIONS_PER_BURST, crowd));
  }

  private void operate(Clients clients, int client, int left) {
    if (left == 0) {
      awaitBurst(clients, client);
      return;
    }
    Operation operation = next(clients.random());
    mix.send(
        clients,
        client,
        operation,
        clients.random().nextInt(ONE_NOT_RETRIED_IN) > 0,
        outcome -> {
          boolean isUnknown = outcome.isEmpty() || outcome.get() instanceof Outcome.Unknown;
          unknown += isUnknown && operation.key().equals(key) ? 1 : 0;
          operate(clients, client, left - 1);
        });
  }

  private Operation next(RandomGenerator random) {
    if (++operations > OPERATIONS_PER_KEY || unknown >= MAX_UNKNOWN) {
      key = mix.newKey();
      operations = 1;
      unknown = 0;
    }
    return random.nextInt(ONE_MORE_ADD_IN) == 0
        ? RegisterMix.add(key, random)
        : mix.operation(key, random);
  }
}
