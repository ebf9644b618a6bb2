package io.trefoil.core.register.transaction;

import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.StoredOutcome;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.register.coordinator.OpenOperation;
import io.trefoil.core.register.proposer.Fingerprint;
import io.trefoil.core.register.protocol.RegisterAlarm;
import io.trefoil.core.register.protocol.RegisterTurn;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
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

  /// Set when a commit with this transaction has come too late.
  boolean hasMissedCommit;

  /// For the values that it reads without locks.
  final FetchBudget.Hold memory;

  private final LongConsumer answered;
  private SortedSet<Key> keys;

  /// @param answered receives the number when the client has its outcome
  OpenTransaction(
      long number,
      long sinceMillis,
      OpenOperation operation,
      FetchBudget.Hold memory,
      LongConsumer answered) {
    this.memory = memory;
    this.number = number;
    this.sinceMillis = sinceMillis;
    this.operation = operation;
    this.function = (Operation.Transaction) operation.request.operation();
    this.answered = answered;
    this.keys = function.keys();
  }

  /// The keys that its function has named, or has asked for so far.
  SortedSet<Key> keys() {
    return keys;
  }

  /// Adds keys up to the limit, and returns false if there was no room for any of them.
  boolean addKeys(Set<Key> more) {
    if (more.isEmpty()) {
      return true;
    }
    int room = Operation.Transaction.MAX_SIZE - keys.size();
    keys = new TreeSet<>(keys);
    more.stream().limit(room).forEach(keys::add);
    return room > 0;
  }

  int size() {
    return Math.max(function.size(), keys.size());
  }

  /// The hash of its Idempotency-Key; 0 if it has none, or needs none because it only reads.
  long idempotency() {
    return function.mayWrite() ? operation.request.idempotency() : 0;
  }

  /// What its first key must keep for a retry; empty without an Idempotency-Key.
  Optional<StoredOutcome> outcome(ChangeResult result, long untilMillis) {
    Request request = operation.request;
    return idempotency() == 0
        ? Optional.empty()
        : Optional.of(
            new StoredOutcome(
                idempotency(), request.sequence(), Fingerprint.of(request), untilMillis, result));
  }

  boolean isAnswered() {
    return operation.isAnswered();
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
    memory.resize(0);
    answered.accept(number);
  }
}
