package io.trefoil.core.register.transaction;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.KeyLock;
import io.trefoil.core.model.Placeholders;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Stage;
import io.trefoil.core.model.StoredOutcome;
import io.trefoil.core.model.TransactionId;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.TransactionStep.Offer;
import io.trefoil.core.operation.Workspace;
import io.trefoil.core.register.proposer.ProposerContext;
import io.trefoil.core.register.proposer.SlowLane;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.quorum.RoundTrips;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What a transaction has done on a [Guess]. It counts only if all its offers are taken.
///
/// @param result has [Placeholders] for the versions of writes
/// @param offers one for each key, the primary first
record StagedRun(ChangeResult result, List<Offer> offers) {

  /// The most keys of a transaction that is staged.
  static final int MAX_KEYS = 64;

  /// The limit on the size of its guessed values, and on that of its offers.
  static final int MAX_BYTES = 64 << 10;

  /// Runs a transaction. The result is empty if it must take its locks first:
  /// - It has failed, or writes nothing. The guess may be stale, and only the offers of writes
  ///   check it ([Rule#ANSWER_NO_GUESS]).
  /// - This node does not know the time, or a key has no quorum without a full disk. That disk may
  ///   not store the lock, which would leave the outcome unknown.
  /// - One of its values may expire before the last lock is staged. The keys would then be judged
  ///   at different instants ([Rule#STAGE_NO_EXPIRING_VALUE]).
  /// - It needs further keys, much work or much memory.
  ///
  /// @param keys the primary first
  static Optional<StagedRun> of(
      ProposerContext context,
      TransactionId id,
      OpenTransaction transaction,
      List<Key> keys,
      Map<Key, Record> guess,
      RegisterTurn turn) {
    RoundTrips trips = context.trips();
    if (trips.lacksTime(turn.now())
        || keys.stream()
            .map(key -> trips.voters(context.directory().partitionOf(key)))
            .anyMatch(voters -> !trips.live().tooManyFull(voters).isEmpty())) {
      return Optional.empty();
    }
    long wallMillis = context.clock().wallMillis(turn.now());
    long untilMillis =
        wallMillis + transaction.operation.deadline().leftNanos(turn.now()) / 1_000_000;
    if (context.rules().contains(Rule.STAGE_NO_EXPIRING_VALUE)
        && guess.values().stream()
            .anyMatch(record -> record.isExpiredAt(untilMillis + HybridClock.MAX_AHEAD_MILLIS))) {
      return Optional.empty();
    }
    var workspace = new Workspace(asIfLocked(id, keys, guess), wallMillis, SlowLane.QUICK_WORK);
    ChangeResult result = FunctionRun.run(transaction, workspace, turn);
    if (!result.isSuccess() && !context.rules().contains(Rule.ANSWER_NO_GUESS)) {
      transaction.answer(Outcome.of(result, 0), turn);
    }
    if (!result.isSuccess()
        || workspace.written().isEmpty()
        || !workspace.missing().isEmpty()
        || workspace.work() > workspace.maxWork()) {
      return Optional.empty();
    }
    List<StoredOutcome> outcomes =
        transaction.outcome(result, context.retention().endMillis(wallMillis)).stream().toList();
    List<Offer> offers = new ArrayList<>(keys.size());
    for (Key key : keys) {
      boolean isPrimary = offers.isEmpty();
      var stage =
          new Stage(
              keys.getFirst(),
              untilMillis,
              isPrimary ? keys.subList(1, keys.size()) : List.of(),
              Optional.ofNullable(workspace.written().get(key))
                  .map(write -> write.withLock(Optional.empty())),
              isPrimary ? outcomes : List.of(),
              false);
      Record guessed = guess.get(key);
      offers.add(new Offer(key, id, guessed.version(), guessed.value().isPresent(), stage));
    }
    return Optional.of(new StagedRun(result, offers)).filter(run -> run.bytes() <= MAX_BYTES);
  }

  private static Map<Key, Record> asIfLocked(
      TransactionId id, List<Key> keys, Map<Key, Record> guess) {
    Map<Key, Record> records = new LinkedHashMap<>();
    for (Key key : keys) {
      var lock = new KeyLock(id, Placeholders.of(id, records.size()), Optional.empty(), List.of());
      records.put(key, guess.get(key).withLock(Optional.of(lock)));
    }
    return records;
  }

  /// The approximate size of the offers and the result, in bytes.
  int bytes() {
    return result.replyBytes() + offers.stream().mapToInt(Offer::valueBytes).sum();
  }
}
