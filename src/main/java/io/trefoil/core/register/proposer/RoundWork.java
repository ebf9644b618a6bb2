package io.trefoil.core.register.proposer;

import io.trefoil.core.model.DedupState;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredOutcome;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.TransactionStep;
import io.trefoil.core.register.quorum.RoundTrip;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a [KeyQueue] gives one round to do. A round either applies batches, or makes a repair. A
/// round with neither only removes an expired value, and what the dedup state no longer needs.
///
/// @param topic the key, and the deadline of the round
/// @param audience which voters are asked to promise
/// @param batches at most one of each coordinator and lane, in the [order][Submission#ORDER] of the
///   round
/// @param restored present for a repair: the register of a returning voter that is to be merged
///   into the key, or [Register#EMPTY]
/// @param offloaded outcomes that a quorum has in the idempotency table, so that the round may drop
///   them from the dedup state
record RoundWork(
    RoundTrip.Topic topic,
    QuorumCall.Audience audience,
    List<Submission> batches,
    Optional<Register> restored,
    List<StoredOutcome> offloaded) {

  Key key() {
    return topic.key();
  }

  boolean isRepair() {
    return restored.isPresent();
  }

  /// Whether a change of the round belongs to a restore.
  boolean hasRestore() {
    for (Submission each : batches) {
      for (Request change : each.batch().changes()) {
        if (change.isRestore()) {
          return true;
        }
      }
    }
    return false;
  }

  /// Whether there are batches, and none of them changes the key.
  boolean hasOnlyReads() {
    for (Submission each : batches) {
      if (each.batch().hasChanges()) {
        return false;
      }
    }
    return !batches.isEmpty();
  }

  /// The Idempotency-Keys of all changes that have one, unless the dedup state has their outcome.
  List<Long> idempotencyKeysBeyond(DedupState state) {
    Set<Long> known =
        state.outcomes().stream()
            .map(StoredOutcome::idempotency)
            .collect(Collectors.toCollection(LinkedHashSet::new));
    return batches.stream()
        .flatMap(each -> each.batch().changes().stream())
        .flatMap(
            change ->
                switch (change.operation()) {
                  case TransactionStep.Lock lock -> lock.idempotencies().stream();
                  case TransactionStep.Offer offer ->
                      offer.stage().outcomes().stream().map(StoredOutcome::idempotency);
                  case Operation _ -> Stream.of(change.idempotency());
                })
        .filter(idempotency -> idempotency != 0 && !known.contains(idempotency))
        .toList();
  }
}
