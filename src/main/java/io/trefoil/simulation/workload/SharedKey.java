package io.trefoil.simulation.workload;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// A key that several clients change by compare-and-set.
final class SharedKey {

  private static final Duration RETRY = Duration.ofMillis(10);
  private static final int FINAL_READER = 1_000;

  private final Key key;
  private final Operation read;

  SharedKey(String key) {
    this.key = new Key(key);
    this.read = new Operation.Get(this.key, Consistency.LINEARIZABLE);
  }

  /// Reads the key for a client, and repeats until that succeeds.
  void read(Clients users, int client, Consumer<Optional<Record>> reader) {
    users.ask(
        client,
        read,
        outcome -> {
          if (outcome.isPresent() && outcome.get() instanceof Outcome.Found(var record, _)) {
            reader.accept(record);
          } else {
            users.after(RETRY, () -> read(users, client, reader));
          }
        });
  }

  /// Writes a value for a client if the key still holds what the client read.
  ///
  /// @param outcome receives the outcome; empty if there was no answer
  void replace(
      Clients users,
      int client,
      Optional<Record> before,
      String value,
      Consumer<Optional<Outcome>> outcome) {
    Condition condition =
        before
            .<Condition>map(record -> new Condition.VersionIn(List.of(record.version())))
            .orElse(new Condition.Absent());
    users.ask(client, new Operation.Put(key, Values.of(value), condition), outcome);
  }

  /// Reads the key once, at the end. The reader is not called if that fails.
  void finish(Clients users, Consumer<Optional<Record>> reader) {
    users.ask(
        FINAL_READER,
        read,
        outcome -> {
          if (outcome.isPresent() && outcome.get() instanceof Outcome.Found(var record, _)) {
            reader.accept(record);
          }
        });
  }
}
