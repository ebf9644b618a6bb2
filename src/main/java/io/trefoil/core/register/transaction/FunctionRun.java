package io.trefoil.core.register.transaction;

import io.trefoil.core.machine.Now;
import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Workspace;
import io.trefoil.core.register.proposer.SlowLane;
import io.trefoil.core.register.protocol.RegisterTurn;
import java.util.Map;
import java.util.function.BiConsumer;

/// Runs the function of a transaction once. A long program first waits for its turn in the
/// [SlowLane].
final class FunctionRun implements SlowLane.Waiter {
  /// What the function did. If it asked for keys that are [missing][Workspace#missing], the
  /// transaction has added them to its own, and must run again.
  record Result(Workspace workspace, ChangeResult result) {
    boolean needsMoreKeys() {
      return result.isSuccess() && !workspace.missing().isEmpty();
    }

    long writtenBytes() {
      return workspace.written().values().stream().mapToLong(Record::valueBytes).sum();
    }
  }

  private static final ChangeResult TOO_LARGE =
      new ChangeResult.Invalid(ChangeResult.Cause.TRANSACTION_TOO_LARGE);

  private final TransactionSteps steps;
  private final OpenTransaction transaction;
  private final Map<Key, Record> records;
  private final long wallMillis;
  private final BiConsumer<Result, RegisterTurn> then;
  private final SlowLane.Place place;

  /// @param wallMillis the time that the function sees
  /// @param then receives the result, at the end of this input or later
  FunctionRun(
      TransactionSteps steps,
      OpenTransaction transaction,
      Map<Key, Record> records,
      long wallMillis,
      BiConsumer<Result, RegisterTurn> then) {
    this.steps = steps;
    this.transaction = transaction;
    this.records = records;
    this.wallMillis = wallMillis;
    this.then = then;
    this.place = steps.slowLane.placeFor(this);
  }

  @Override
  public boolean hasClients(Now now) {
    return !transaction.isAnswered();
  }

  @Override
  public void proceed(RegisterTurn turn) {
    var workspace =
        new Workspace(
            records, wallMillis, place.mayRunLong() ? Long.MAX_VALUE : SlowLane.QUICK_WORK);
    ChangeResult result = run(transaction, workspace, turn);
    if (workspace.work() > workspace.maxWork() && hasClients(turn.now())) {
      place.join(true, turn);
      return;
    }
    place.spent(workspace.work() > SlowLane.QUICK_WORK ? workspace.work() : 0, turn);
    boolean fits =
        transaction.addKeys(workspace.missing()) && isWithinLimits(new Result(workspace, result));
    steps.later(later -> then.accept(new Result(workspace, fits ? result : TOO_LARGE), later));
  }

  /// The function's result. A defect in it fails only this transaction.
  static ChangeResult run(OpenTransaction transaction, Workspace workspace, RegisterTurn turn) {
    try {
      return transaction.function.run(workspace);
    } catch (RuntimeException | StackOverflowError | LinkageError defect) {
      turn.programFailed(defect);
      return new ChangeResult.Invalid(ChangeResult.Cause.PROGRAM_FAILED);
    }
  }

  /// With an Idempotency-Key, the values in the result are stored too. Versions and sums do not
  /// count.
  private boolean isWithinLimits(Result run) {
    int returned =
        run.result instanceof ChangeResult.Transacted(var results)
            ? results.stream()
                .filter(ChangeResult.Read.class::isInstance)
                .mapToInt(ChangeResult::replyBytes)
                .sum()
            : 0;
    long stored = run.writtenBytes() + (transaction.idempotency() == 0 ? 0 : returned);
    return returned <= Operation.Transaction.MAX_READ_BYTES
        && stored <= Operation.Transaction.MAX_WRITE_BYTES;
  }
}
