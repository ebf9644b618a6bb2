package io.trefoil.core.register.repair;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.machine.Event;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.OtherVersion;
import io.trefoil.core.model.Record;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.register.coordinator.Coordinator;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.replica.DisplacedValues;
import io.trefoil.core.register.replica.DisplacedValues.Displaced;

/// Writes values that lost against others after a split to keys of their own.
public final class OtherVersions {

  private final HybridClock clock;
  private final Coordinator coordinator;
  private final DisplacedValues displaced;

  /// @param displaced the values
  public OtherVersions(HybridClock clock, Coordinator coordinator, DisplacedValues displaced) {
    this.clock = clock;
    this.coordinator = coordinator;
    this.displaced = displaced;
  }

  /// Writes those that were added since the last call.
  public void keep(RegisterTurn turn) {
    for (Displaced each : displaced.take()) {
      write(each, new Condition.Absent(), turn);
    }
  }

  private void write(Displaced each, Condition condition, RegisterTurn turn) {
    Record record = each.record();
    Request put =
        Request.of(
            new Operation.Put(each.value().place(), record.value().orElseThrow(), condition));
    long left =
        Math.clamp(
            record.expiresAtMillis() - clock.wallMillis(turn.now()),
            1,
            HybridTimestamp.LAST_MILLIS);
    coordinator.run(
        record.expiresAtMillis() == 0 ? put : put.expiringAfter(left),
        (outcome, later) -> written(each, outcome, later),
        turn);
  }

  /// Another returning voter may have written the same value before. Anything else there was not
  /// written by the store.
  private void written(Displaced each, Outcome outcome, RegisterTurn turn) {
    OtherVersion value = each.value();
    switch (outcome) {
      case Outcome.Done _ -> {
        turn.announce(new Event.OtherVersionKept(value.key(), value.version()));
        displaced.end(value, true);
      }
      case Outcome.Refused _ ->
          coordinator.run(
              Request.of(new Operation.Get(value.place(), Consistency.LINEARIZABLE)),
              (found, later) -> written(each, found, later),
              turn);
      case Outcome.Found(var current, _)
          when !current.flatMap(Record::value).equals(each.record().value()) ->
          write(each, new Condition.Always(), turn);
      case Outcome.Found _ -> displaced.end(value, true);
      case Outcome _ -> displaced.end(value, false);
    }
  }
}
