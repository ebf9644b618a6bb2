package io.trefoil.core.model;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// A transaction's exclusive hold on a key (docs/internals/transactions.md). Until the lock is
/// released, the key's value neither changes nor expires, and other operations wait.
///
/// The first lock that a transaction takes is its *primary*. The transaction is committed when that
/// lock has a decision, and aborted when that lock is removed without one. If its locks are
/// [staged][Stage], it is committed as soon as all of them exist, and the decision only records
/// that.
///
/// @param version identifies the lock among those of its key. The [#RESERVED_VERSIONS] steps after
///   it are reserved for the transaction's writes
/// @param primary empty if this is the primary lock, or is staged
/// @param decision the writes to all keys. Empty unless this is the primary lock of a committed
///   transaction. A staged lock's decision has only its own outcomes, because each lock has its
///   write
public record KeyLock(
    TransactionId owner,
    Version version,
    Optional<LockId> primary,
    List<DecidedWrite> decision,
    Optional<Stage> stage) {
  /// How many times a key can be written under one lock.
  public static final int RESERVED_VERSIONS = 1_000;

  /// A lock that is not staged.
  public KeyLock(
      TransactionId owner, Version version, Optional<LockId> primary, List<DecidedWrite> decision) {
    this(owner, version, primary, decision, Optional.empty());
  }

  /// A staged lock without a decision.
  public static KeyLock staged(TransactionId owner, Version version, Stage stage) {
    return new KeyLock(owner, version, Optional.empty(), List.of(), Optional.of(stage));
  }

  /// The reserved version for the write that replaces a record with the version `replaced`.
  public Version versionAfter(Version replaced) {
    Ballot last = version.ballot().max(replaced.ballot());
    return new Version(last.withStep(last.step() + 1));
  }

  /// The lock that decides the transaction, given the key that has this lock.
  public LockId primaryOf(Key key) {
    Check.that(stage.isEmpty(), "a staged lock knows only the key of its primary lock");
    return primary.orElse(new LockId(key, version));
  }

  /// The same lock with another decision.
  public KeyLock deciding(List<DecidedWrite> writes) {
    return new KeyLock(owner, version, primary, writes, stage.map(Stage::withoutOutcomes));
  }

  /// The same lock without any write.
  public KeyLock withoutContent() {
    return new KeyLock(owner, version, primary, List.of(), stage.map(Stage::withoutContent));
  }

  /// The record that a staged lock leaves if its transaction commits; empty if the key stays as it
  /// is.
  public Optional<Record> stagedWrite() {
    return stage.flatMap(Stage::write).map(new Placeholders(_ -> version)::fill);
  }

  /// Whether the transaction of this staged lock is committed.
  ///
  /// @param locks gives the lock that a key has, at one instant for all keys
  public boolean isCommitted(Function<Key, Optional<KeyLock>> locks) {
    Function<Key, Optional<KeyLock>> own =
        key -> locks.apply(key).filter(lock -> lock.owner.equals(owner));
    return own.apply(stage.orElseThrow().primary())
        .filter(
            first ->
                !first.decision.isEmpty()
                    || first.stage.orElseThrow().others().stream()
                        .map(own)
                        .allMatch(Optional::isPresent))
        .isPresent();
  }

  /// The approximate size of its decision and its stage, in bytes.
  int bytes() {
    return DecidedWrite.bytesOf(decision) + (stage.isPresent() ? stage.get().bytes() : 0);
  }
}
