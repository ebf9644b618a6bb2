package io.trefoil.simulation.workload;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.TransactionStep;
import io.trefoil.simulation.world.Host;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Many keys, each used by one client: created, read, updated, and every second one deleted. In the
/// end each key must show the last result that its client got, unless one of its outcomes is
/// unknown.
public final class Bulk implements Workload {

  private static final int FINAL_READER = 1_000;

  private final int clients;
  private final int keys;
  private final Duration pause;
  private final Map<Key, Optional<Value>> expected = new LinkedHashMap<>();
  private final Map<Key, Optional<Value>> found = new LinkedHashMap<>();
  private int begun;
  private int busy;

  /// A bulk workload.
  ///
  /// @param clients the number of concurrent clients
  /// @param keys the total number of keys
  /// @param pause how long a client waits after each key
  public Bulk(int clients, int keys, Duration pause) {
    this.pause = pause;
    this.clients = clients;
    this.keys = keys;
  }

  @Override
  public void start(Clients users) {
    busy = clients;
    for (int client = 0; client < clients; client++) {
      nextKey(users, client);
    }
  }

  @Override
  public boolean isDone() {
    return busy == 0;
  }

  @Override
  public void finish(Clients users) {
    for (Key key : expected.keySet()) {
      users.ask(
          FINAL_READER,
          read(key),
          outcome -> {
            if (outcome.isPresent() && outcome.get() instanceof Outcome.Found(var record, _)) {
              found.put(key, record.flatMap(Record::value));
            }
          });
    }
  }

  @Override
  public Optional<String> check() {
    List<String> wrong = new ArrayList<>();
    expected.forEach(
        (key, value) -> {
          if (!value.equals(found.get(key))) {
            wrong.add(key + " shows " + found.get(key) + ", not " + value);
          }
        });
    return wrong.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", wrong));
  }

  private void nextKey(Clients users, int client) {
    if (begun == keys) {
      busy--;
      return;
    }
    int number = begun++;
    Key key = new Key("key" + number);
    Value first = Values.of("first of " + number);
    Value second = Values.of("second of " + number);
    List<Operation> steps = new ArrayList<>();
    steps.add(new Operation.Put(key, first, new Condition.Absent()));
    steps.add(read(key));
    steps.add(new Operation.Put(key, second, new Condition.Present()));
    if (number % 2 == 0) {
      steps.add(new Operation.Delete(key, new Condition.Present()));
    }
    step(users, client, users.anyHost(), steps);
  }

  /// Does the next step, at the node that did the others of this key. While it is under way, the
  /// key has no expected value. The same holds for good after a step that failed or was cut off by
  /// the end of the workload.
  private void step(Clients users, int client, Host host, List<Operation> steps) {
    if (steps.isEmpty()) {
      users.after(pause, () -> nextKey(users, client));
      return;
    }
    Operation operation = steps.removeFirst();
    Optional<Value> before = expected.remove(operation.key());
    users.ask(
        client,
        host,
        operation,
        outcome -> {
          if (outcome.filter(Bulk::isDone).isPresent()) {
            expected.put(operation.key(), after(operation, before));
            step(users, client, host, steps);
          } else {
            users.after(pause, () -> nextKey(users, client));
          }
        });
  }

  private static Optional<Value> after(Operation operation, Optional<Value> before) {
    return switch (operation) {
      case Operation.Put(var _, var value, var _) -> Optional.of(value);
      case Operation.Delete _ -> Optional.empty();
      case Operation.Add _,
          Operation.Call _,
          Operation.Check _,
          Operation.Transaction _,
          TransactionStep _ ->
          throw new IllegalArgumentException("a bulk has no adds, calls or transactions");
      case Operation.Expire _, Operation.Get _, Operation.Inspect _ -> before;
    };
  }

  private static boolean isDone(Outcome outcome) {
    return outcome instanceof Outcome.Done || outcome instanceof Outcome.Found;
  }

  private static Operation read(Key key) {
    return new Operation.Get(key, Consistency.LINEARIZABLE);
  }
}
