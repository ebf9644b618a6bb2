package io.trefoil.core.register.transaction;

import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Workspace;
import io.trefoil.core.register.coordinator.OpenOperation;
import io.trefoil.core.register.protocol.RegisterAlarm;
import io.trefoil.core.register.protocol.RegisterTurn;
import java.util.SortedSet;
import java.util.function.LongConsumer;

/// A client's transaction at its coordinator, through all its attempts.
final class OpenTransaction {
  /// Rises in the order of arrival.
  final long number;

  /// When it arrived, in milliseconds since 1970.
  final long sinceMillis;

  final OpenOperation operation;
  final Operation.Transaction function;

  /// Set when a group with this transaction has read too much.
  boolean runsAlone;

  private final LongConsumer answered;

  /// @param answered receives the number when the client has its outcome
  OpenTransaction(long number, long sinceMillis, OpenOperation operation, LongConsumer answered) {
    this.number = number;
    this.sinceMillis = sinceMillis;
    this.operation = operation;
    this.function = (Operation.Transaction) operation.request.operation();
    this.answered = answered;
  }

  SortedSet<Key> keys() {
    return function.keys();
  }

  /// The hash of its Idempotency-Key; 0 if it has none, or needs none because it only reads.
  long idempotency() {
    return function.mayWrite() ? operation.request.idempotency() : 0;
  }

  boolean isAnswered() {
    return operation.isAnswered();
  }

  /// Runs its function. The result is invalid if it exceeds a limit.
  ChangeResult run(Workspace workspace) {
    ChangeResult result = function.run(workspace);
    // Versions and sums are not values, and do not count.
    int returned =
        result instanceof ChangeResult.Transacted(var results)
            ? results.stream()
                .filter(ChangeResult.Read.class::isInstance)
                .mapToInt(ChangeResult::replyBytes)
                .sum()
            : 0;
    long stored = writtenBytes(workspace) + (idempotency() == 0 ? 0 : returned);
    boolean isTooLarge =
        returned > Operation.Transaction.MAX_READ_BYTES
            || stored > Operation.Transaction.MAX_WRITE_BYTES;
    return isTooLarge ? new ChangeResult.Invalid(ChangeResult.Cause.TRANSACTION_TOO_LARGE) : result;
  }

  static long writtenBytes(Workspace workspace) {
    return workspace.written().values().stream().mapToLong(Record::valueBytes).sum();
  }

  void answer(Outcome outcome, RegisterTurn turn) {
    operation.answer(outcome, turn);
    ended(turn);
  }

  /// Ends it as unknown if it may have committed, and otherwise as not done.
  void fail(Outcome.Reason reason, RegisterTurn turn) {
    operation.fail(reason, turn);
    ended(turn);
  }

  private void ended(RegisterTurn turn) {
    turn.cancel(new RegisterAlarm.TransactionDue(number));
    answered.accept(number);
  }
}
