package io.trefoil.core.register.proposer;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.Check;
import io.trefoil.core.model.DedupState;
import io.trefoil.core.model.Lane;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.OperationKind;
import io.trefoil.core.model.Receipt;
import io.trefoil.core.model.TransactionId;
import io.trefoil.core.register.protocol.RegisterMessage.Submit;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The receipts of a key during one [Evaluation]. They keep a batch from being applied twice.
///
/// A coordinator that gets no answer sends its batch again, perhaps to another proposer. So the key
/// stores, for each coordinator, the number and the results of its last batch. A batch that has a
/// receipt is answered from it (Lee et al., RIFL, 2015).
///
/// Receipts cannot be kept for ever. Each batch says until when its receipt is needed. When a
/// receipt is dropped, the key's *horizon* rises to that time. Times are milliseconds since 1970.
final class Receipts {

  private final Set<Rule> rules;
  private final List<Receipt> receipts;
  private long horizonMillis;

  Receipts(DedupState stored, Set<Rule> rules) {
    this.rules = rules;
    this.receipts =
        new ArrayList<>(rules.contains(Rule.KEEP_RECEIPTS) ? stored.receipts() : List.of());
    this.horizonMillis = stored.horizonMillis();
  }

  /// Whether it is certain that no earlier round has applied the batch.
  ///
  /// The batch must be later than its coordinator's receipt ([Rule#KEEP_RECEIPTS]). Its
  /// `untilMillis` must also be later than the horizon. Otherwise it may have had a receipt that
  /// was dropped, and a late duplicate would be applied again ([Rule#RESPECT_HORIZON]). No clock is
  /// read here, so a wrong clock can make an outcome unknown, but cannot make a change happen
  /// twice.
  boolean isNew(Submission submission) {
    Submit batch = submission.batch();
    return lastOf(submission).filter(last -> last.batch() >= batch.number()).isEmpty()
        && (batch.untilMillis() > horizonMillis || !rules.contains(Rule.RESPECT_HORIZON));
  }

  /// Stores the results of a batch. The new receipt also keeps out the coordinator's earlier
  /// batches, so it is kept at least as long as the receipt that it replaces.
  void add(Submission submission, List<ChangeResult> results, List<OperationKind> kinds) {
    Submit batch = submission.batch();
    Optional<Receipt> last = lastOf(submission);
    long untilMillis = Math.max(batch.untilMillis(), last.map(Receipt::untilMillis).orElse(0L));
    Check.that(last.isEmpty() || last.get().batch() < batch.number(), "a batch is applied once");
    last.ifPresent(receipts::remove);
    receipts.add(
        new Receipt(
            submission.coordinator().id(),
            batch.lane(),
            batch.number(),
            untilMillis,
            List.copyOf(results),
            List.copyOf(kinds)));
  }

  /// The receipt of the submission's coordinator. It may be for an earlier or a later batch.
  Optional<Receipt> lastOf(Submission submission) {
    return find(submission.coordinator().id(), submission.batch().lane());
  }

  private Optional<Receipt> find(NodeId coordinator, Lane lane) {
    for (Receipt receipt : receipts) {
      if (receipt.isFrom(coordinator, lane)) {
        return Optional.of(receipt);
      }
    }
    return Optional.empty();
  }

  /// Keeps an attempt from ever staging a lock here. A coordinator runs one attempt on a key at a
  /// time, so one bar stands for all its earlier attempts too, and lasts as long as theirs.
  ///
  /// @param untilMillis as in the attempt's offers. From then on, the horizon refuses them
  void bar(TransactionId attempt, long untilMillis) {
    Optional<Receipt> last = find(attempt.coordinator(), Lane.BAR);
    last.ifPresent(receipts::remove);
    receipts.add(
        new Receipt(
            attempt.coordinator(),
            Lane.BAR,
            Math.max(attempt.attempt(), last.map(Receipt::batch).orElse(0L)),
            Math.max(untilMillis, last.map(Receipt::untilMillis).orElse(0L)),
            List.of(),
            List.of()));
  }

  /// Whether an attempt has a [#bar], or may have had one that was dropped ([Rule#BAR_BY_HORIZON]).
  boolean isBarred(TransactionId attempt, long untilMillis) {
    return untilMillis <= horizonMillis && rules.contains(Rule.BAR_BY_HORIZON)
        || find(attempt.coordinator(), Lane.BAR)
            .filter(bar -> bar.batch() >= attempt.attempt())
            .isPresent();
  }

  /// Drops the large replies that a coordinator got before this batch. The receipt itself stays.
  void release(NodeId coordinator, long batch) {
    receipts.replaceAll(
        each ->
            each.isFrom(coordinator, Lane.ORDINARY)
                    && each.batch() < batch
                    && Receipt.areLarge(each.results())
                ? each.releasedBy(batch)
                : each);
  }

  /// Drops the receipts that have expired, with a margin for the difference between clocks.
  void dropExpired(long wallMillis) {
    for (Iterator<Receipt> all = receipts.iterator(); all.hasNext(); ) {
      long untilMillis = all.next().untilMillis();
      if (untilMillis < wallMillis - HybridClock.MAX_AHEAD_MILLIS) {
        horizonMillis = Math.max(horizonMillis, untilMillis);
        all.remove();
      }
    }
  }

  long horizonMillis() {
    return horizonMillis;
  }

  /// The size of all replies in the receipts, in bytes.
  int replyBytes() {
    int bytes = 0;
    for (Receipt receipt : receipts) {
      bytes += ChangeResult.replyBytes(receipt.results());
    }
    return bytes;
  }

  List<Receipt> toList() {
    return List.copyOf(receipts);
  }
}
