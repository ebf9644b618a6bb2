package io.trefoil.core.model;

import java.util.List;
import java.util.Optional;

/// A transaction's exclusive hold on a key (docs/internals/transactions.md). Until the lock is
/// released, the key's value neither changes nor expires, and other operations wait.
///
/// The first lock that a transaction takes is its *primary*. The transaction is committed when that
/// lock has a decision, and aborted when that lock is removed without one.
///
/// @param version identifies the lock among those of its key. The [#RESERVED_VERSIONS] steps after
///   it are reserved for the transaction's writes
/// @param primary empty if this is the primary lock
/// @param decision the writes to all keys. Empty unless this is the primary lock of a committed
///   transaction
public record KeyLock(
    TransactionId owner, Version version, Optional<LockId> primary, List<DecidedWrite> decision) {
  /// How many times a key can be written under one lock.
  public static final int RESERVED_VERSIONS = 1_000;

  /// The reserved version for the write that replaces a record with the version `replaced`.
  public Version versionAfter(Version replaced) {
    Ballot last = version.ballot().max(replaced.ballot());
    return new Version(last.withStep(last.step() + 1));
  }

  /// The lock that decides the transaction, given the key that has this lock.
  public LockId primaryOf(Key key) {
    return primary.orElse(new LockId(key, version));
  }

  /// The same lock with another decision.
  public KeyLock deciding(List<DecidedWrite> writes) {
    return new KeyLock(owner, version, primary, writes);
  }
}
