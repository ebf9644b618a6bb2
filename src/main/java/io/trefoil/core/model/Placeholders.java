package io.trefoil.core.model;

import java.util.List;
import java.util.function.IntFunction;

/// Puts the versions that [staged locks][Stage] have reserved into what their transaction wrote
/// before it had them.
///
/// A placeholder is a version with the highest epoch, which no partition reaches. Its timestamp is
/// the index of a key, 0 for the primary key. Its step says how many steps after that key's lock
/// the write comes.
///
/// @param locks gives the real version of the n-th lock
public record Placeholders(IntFunction<Version> locks) {
  private static final long EPOCH = Long.MAX_VALUE;

  /// Stands for the version of the lock on a transaction's key with this index.
  public static Version of(TransactionId owner, int index) {
    return new Version(
        new Ballot(EPOCH, new HybridTimestamp(index), owner.coordinator(), owner.attempt()));
  }

  private Version fill(Version version) {
    Ballot written = version.ballot();
    if (written.epoch() != EPOCH) {
      return version;
    }
    Ballot lock = locks.apply((int) written.at().bits()).ballot();
    return new Version(lock.withStep(lock.step() + written.step()));
  }

  /// The record with its real version.
  public Record fill(Record record) {
    return new Record(fill(record.version()), record.value(), record.expiresAtMillis());
  }

  /// The outcomes with their real versions.
  public List<StoredOutcome> fill(List<StoredOutcome> outcomes) {
    return outcomes.stream()
        .map(
            each ->
                new StoredOutcome(
                    each.idempotency(),
                    each.sequence(),
                    each.fingerprint(),
                    each.untilMillis(),
                    fill(each.result())))
        .toList();
  }

  /// The result with its real versions.
  public ChangeResult fill(ChangeResult result) {
    return switch (result) {
      case ChangeResult.Written(var version, var reply) ->
          new ChangeResult.Written(fill(version), reply);
      case ChangeResult.Read(var record) -> new ChangeResult.Read(record.map(this::fill));
      case ChangeResult.Transacted(var parts) ->
          new ChangeResult.Transacted(parts.stream().map(this::fill).toList());
      case ChangeResult.Kept _, ChangeResult.Refused _, ChangeResult.Invalid _ -> result;
    };
  }
}
