package io.trefoil.core.register.transaction;

import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.register.protocol.KeyLocation;
import io.trefoil.core.register.protocol.RegisterTurn;
import java.util.function.Consumer;

/// Refuses an [optional][Operation.Transaction#isOptional] transaction on large values before it
/// locks any. It looks only at this node's own replicas, which costs no message. Large values that
/// only other nodes hold are noticed by the [Attempt], when the first ones are locked.
final class SizeCheck {
  private final TransactionSteps steps;
  private final OpenTransaction transaction;
  private int bytes;

  SizeCheck(TransactionSteps steps, OpenTransaction transaction) {
    this.steps = steps;
    this.transaction = transaction;
  }

  /// @param ended also runs if the transaction was refused
  void run(Consumer<RegisterTurn> ended, RegisterTurn turn) {
    new FanOut<>(transaction.keys(), () -> !transaction.isAnswered(), this::look, ended)
        .within(steps.memory)
        .run(turn);
  }

  private void look(Key key, Consumer<RegisterTurn> done, RegisterTurn turn) {
    int partition = steps.context.directory().partitionOf(key);
    var location = new KeyLocation(key, partition, steps.context.trips().voters(partition).epoch());
    steps
        .context
        .replica()
        .latest(
            location,
            (own, _) -> {
              bytes += own.record().map(Record::valueBytes).orElse(0);
              steps.later(later -> looked(done, later));
            },
            turn);
  }

  private void looked(Consumer<RegisterTurn> done, RegisterTurn turn) {
    if (bytes > Operation.Transaction.MAX_OPTIONAL_BYTES) {
      transaction.answer(new Outcome.Invalid(ChangeResult.Cause.TRANSACTION_TOO_LARGE), turn);
    }
    done.accept(turn);
  }
}
