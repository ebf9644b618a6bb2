package io.trefoil.core.register.proposer;

import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.DedupState;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.StoredOutcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.register.replica.Retention;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;

/// The outcomes of a key's changes with an Idempotency-Key, during one [Evaluation]. A client's
/// retry gets the stored outcome, at whichever node it arrives, and is not applied again.
///
/// The newest outcomes are part of the dedup state. Older ones are in the idempotency table (see
/// [OutcomeOffloader]). Times are milliseconds since 1970.
final class IdempotentOutcomes {
  private static final int MAX_REPLY_BYTES = 256 << 10;

  private final Key key;
  private final ProposerContext context;
  private final Retention retention;
  private final Now now;
  private final long wallMillis;

  /// The outcomes of the next dedup state, by Idempotency-Key.
  private final Map<Long, StoredOutcome> recent = new LinkedHashMap<>();

  /// The rows that the round has fetched from the table, by Idempotency-Key.
  private final Map<Long, StoredOutcome> recalled = new LinkedHashMap<>();

  private long tableUntilMillis;

  IdempotentOutcomes(Key key, ProposerContext context, Now now) {
    this.key = key;
    this.context = context;
    this.retention = context.retention();
    this.now = now;
    this.wallMillis = context.clock().wallMillis(now);
  }

  /// Takes over the outcomes of a stored dedup state that must still be kept.
  ///
  /// An outcome may have expired by the clock, and still be kept because [Retention] suspects that
  /// a clock is wrong. Such an outcome gets a new expiry time. Otherwise each voter would receive
  /// an expired outcome, suspect the clocks in turn, and nobody would ever drop it.
  void keep(DedupState stored) {
    for (StoredOutcome each : stored.outcomes()) {
      if (!retention.isOver(key, each.untilMillis(), now)) {
        putIfLater(each.untilMillis() > wallMillis ? each : retention.renewed(each, now), recent);
      }
    }
    long until = stored.tableUntilMillis();
    if (!retention.isOver(key, until, now)) {
      keepTableUntil(until > wallMillis ? until : retention.endMillis(wallMillis));
    }
  }

  /// Adds rows of the table. A row counts for as long as any voter still has it.
  void recall(List<StoredOutcome> rows) {
    rows.forEach(each -> putIfLater(each, recalled));
  }

  private static void putIfLater(StoredOutcome outcome, Map<Long, StoredOutcome> outcomes) {
    outcomes.merge(outcome.idempotency(), outcome, BinaryOperator.maxBy(StoredOutcome.RECENCY));
  }

  /// The [result][ProposerContext#replay] for a request that was seen before; empty if it has to be
  /// applied.
  Optional<ChangeResult> replay(Request request) {
    if (request.idempotency() == 0) {
      return Optional.empty();
    }
    return find(request.idempotency()).flatMap(before -> context.replay(request, before));
  }

  /// The outcome of an Idempotency-Key of this round; empty if it was not used before.
  Optional<StoredOutcome> find(long idempotency) {
    return Optional.ofNullable(recent.getOrDefault(idempotency, recalled.get(idempotency)));
  }

  /// Whether the request of this outcome was seen before, or a later one of its session.
  boolean covers(StoredOutcome next) {
    return find(next.idempotency())
        .filter(known -> known.sequence() >= next.sequence())
        .isPresent();
  }

  /// Stores the outcome of a transaction.
  void remember(StoredOutcome outcome) {
    recent.put(outcome.idempotency(), retention.renewed(outcome, now));
  }

  /// Whether a transaction may add its outcome. If not, earlier outcomes must move to the table
  /// first.
  boolean hasRoom() {
    return StoredOutcome.replyBytes(toList()) <= MAX_REPLY_BYTES;
  }

  /// Stores the result of a request, if the request has an Idempotency-Key.
  ///
  /// A refusal is stored too. Otherwise a client could be told that its condition failed, and a
  /// delayed duplicate of the request could succeed later ([Rule#REMEMBER_REFUSALS]). A temporary
  /// failure, such as a full disk, is not stored, so that a retry can succeed.
  ///
  /// @param sentMillis the coordinator's time. The outcome's period starts at the later of the two
  ///   clocks, so that a slow clock of the proposer does not shorten it
  void remember(Request request, ChangeResult result, long sentMillis) {
    boolean isFinal = !(result instanceof ChangeResult.Invalid(var cause) && cause.isTransient());
    boolean isKept =
        result instanceof ChangeResult.Written
            || isFinal && context.rules().contains(Rule.REMEMBER_REFUSALS);
    if (request.idempotency() != 0 && isKept) {
      long untilMillis = retention.endMillis(Math.max(wallMillis, sentMillis));
      recent.put(
          request.idempotency(),
          new StoredOutcome(
              request.idempotency(),
              request.sequence(),
              Fingerprint.of(request),
              untilMillis,
              result));
    }
  }

  /// Drops outcomes that a quorum has in the table, and notes how long their rows are kept.
  void drop(List<StoredOutcome> offloaded) {
    recall(offloaded);
    for (StoredOutcome each : offloaded) {
      recent.remove(each.idempotency(), each);
      keepTableUntil(retention.renewed(each, now).untilMillis());
    }
  }

  private void keepTableUntil(long untilMillis) {
    tableUntilMillis = Math.max(tableUntilMillis, untilMillis);
  }

  /// Until when later rounds have to ask the table; 0 if the key has no rows there.
  long tableUntilMillis() {
    return tableUntilMillis;
  }

  List<StoredOutcome> toList() {
    return List.copyOf(recent.values());
  }
}
