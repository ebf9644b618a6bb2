package io.trefoil.core.operation;

import io.trefoil.core.model.DecidedWrite;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Lane;
import io.trefoil.core.model.LockId;
import io.trefoil.core.model.Stage;
import io.trefoil.core.model.TransactionId;
import io.trefoil.core.model.Version;
import java.util.List;
import java.util.Optional;

/// A change that a transaction makes to the lock of one key. Its result is `Written`, with the
/// lock's version, or `Refused` if the key does not have the named lock.
public sealed interface TransactionStep extends Operation.Change {
  @Override
  default Condition condition() {
    return new Condition.Always();
  }

  @Override
  default Lane lane() {
    return this instanceof Lock || this instanceof Offer ? Lane.LOCK : Lane.RELEASE;
  }

  /// The writes that the step carries.
  default List<DecidedWrite> writes() {
    return List.of();
  }

  /// Whether its sender needs to see the key's record, including the lock.
  default boolean needsRecord() {
    return this instanceof Lock || isOfResolver();
  }

  /// Whether it is a step with which an abandoned transaction is examined.
  default boolean isOfResolver() {
    return this instanceof Abort || this instanceof Pin;
  }

  /// Waits until the key is free, and locks it.
  ///
  /// @param primary empty for the first lock of the transaction
  /// @param idempotencies the Idempotency-Keys whose stored outcomes the answer must contain
  record Lock(Key key, TransactionId owner, Optional<LockId> primary, List<Long> idempotencies)
      implements TransactionStep {}

  /// Stages a lock if the key is free, and is as the coordinator has guessed. It never waits, and
  /// is refused otherwise.
  ///
  /// @param guessed the version of the record on which the transaction has run
  /// @param hasValue whether that record has a value. An expiry keeps the version
  record Offer(Key key, TransactionId owner, Version guessed, boolean hasValue, Stage stage)
      implements TransactionStep {}

  /// Settles whether a key has a staged lock of this attempt: it [pins][Stage#isPinned] the lock,
  /// or [bars][Lane#BAR] it if it is missing.
  ///
  /// @param untilMillis as in the attempt's [Stage]
  record Pin(Key key, TransactionId owner, long untilMillis) implements TransactionStep {}

  /// Stores the decision in the primary lock, which commits the transaction.
  ///
  /// @param writes at least one
  record Commit(LockId primary, List<DecidedWrite> writes) implements TransactionStep {
    @Override
    public Key key() {
      return primary.key();
    }
  }

  /// Applies a write, and removes its lock.
  record Release(DecidedWrite write) implements TransactionStep {
    @Override
    public Key key() {
      return write.lock().key();
    }

    @Override
    public List<DecidedWrite> writes() {
      return List.of(write);
    }
  }

  /// Removes a primary or a staged lock, unless it has a decision or is pinned.
  record Abort(LockId lock) implements TransactionStep {
    @Override
    public Key key() {
      return lock.key();
    }
  }
}
