package io.trefoil.core.model;

import java.util.List;
import java.util.Optional;

/// What a *staged* [KeyLock] carries: its key's part of a transaction that has already run. The
/// transaction is committed as soon as all its keys have such a lock.
///
/// The locks are requested at once, so none knows the version of another. They name each other by
/// their keys, and the versions of writes are [Placeholders].
///
/// @param primary the key of the primary lock
/// @param untilMillis the transaction's deadline, in milliseconds since 1970. A key that was found
///   without its lock refuses that lock for ever: by a [bar][Lane#BAR] until then, and afterwards
///   by its horizon
/// @param others the further keys. Empty except in the primary lock, and so are the `outcomes`
/// @param write empty if the key stays as it is
/// @param outcomes the idempotency records that the primary key must keep
/// @param isPinned whether another node counts on this lock, so that its coordinator may no longer
///   abort it. The primary lock is never pinned
public record Stage(
    Key primary,
    long untilMillis,
    List<Key> others,
    Optional<Record> write,
    List<StoredOutcome> outcomes,
    boolean isPinned) {

  /// The cluster version from which locks are staged.
  public static final int VERSION = 15;

  /// The approximate size of a version, an expiry and a deadline, in bytes.
  private static final int FRAME_BYTES = 60;

  /// The same, pinned.
  public Stage pinned() {
    return new Stage(primary, untilMillis, others, write, outcomes, true);
  }

  /// The same without the outcomes, which move into the lock's decision.
  Stage withoutOutcomes() {
    return new Stage(primary, untilMillis, others, write, List.of(), isPinned);
  }

  /// The same without write, outcomes and other keys. That is enough to find the primary lock.
  public Stage withoutContent() {
    return new Stage(primary, untilMillis, List.of(), Optional.empty(), List.of(), isPinned);
  }

  /// The approximate size on disk and on the wire, in bytes.
  public int bytes() {
    int bytes = FRAME_BYTES + primary.bytes() + StoredOutcome.replyBytes(outcomes);
    for (Key key : others) {
      bytes += key.bytes();
    }
    return bytes + write.map(Record::valueBytes).orElse(0);
  }
}
