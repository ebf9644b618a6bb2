package io.trefoil.core.register.proposer;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.DedupState;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.OperationKind;
import io.trefoil.core.model.Receipt;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredOutcome;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Request;
import io.trefoil.core.register.protocol.Proposal;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.core.register.protocol.RegisterMessage.Applied;
import io.trefoil.core.register.protocol.RegisterMessage.Declined;
import io.trefoil.core.register.protocol.RegisterMessage.Submit;
import io.trefoil.core.register.quorum.RoundTrips;
import io.trefoil.core.register.replica.Retention;
import io.trefoil.core.ring.ReplicaSet;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// Computes the proposal of a round from the state that it builds on. It sends and stores nothing.
///
/// That state need not be chosen. Record and dedup state are accepted together, so a change that is
/// part of the record has its receipt and its outcome in the dedup state. No answer is sent before
/// the proposal is chosen, and with it all that it builds on.
final class Evaluation {

  /// With so many results in a dedup state, a batch ends after its first change. So it fits a
  /// packet.
  private static final int MAX_RESULTS = 8_192;

  private final Key key;
  private final ReplicaSet voters;
  private final RoundTrips trips;
  private final Retention retention;
  private final Set<Rule> rules;
  private final CallRunner calls;
  private final Now now;
  private final long wallMillis;
  private final Ballot start;
  private final List<Receipt> receipts;
  private final Map<Long, StoredOutcome> outcomes = new LinkedHashMap<>();
  private final Map<Long, StoredOutcome> inTable = new LinkedHashMap<>();

  private final List<Submission> postponed = new ArrayList<>();
  private Ballot ballot;
  private Record record;
  private long horizonMillis;
  private long tableUntilMillis;
  private int room;
  private int replyRoom = DedupState.MAX_REPLY_BYTES;

  /// Where nothing was ever written, the record is a tombstone that is older than all writes: it
  /// must not replace a value that a returning voter still has.
  ///
  /// @param base the state; its promise is the ballot that the steps follow
  Evaluation(
      Key key,
      Register base,
      ReplicaSet voters,
      ProposerContext context,
      CallRunner calls,
      Now now) {
    this.calls = calls;
    this.key = key;
    this.voters = voters;
    this.trips = context.trips();
    this.retention = context.retention();
    this.rules = context.rules();
    this.now = now;
    this.wallMillis = context.clock().wallMillis(now);
    this.start = base.promised();
    this.ballot = start;
    this.record = base.record().orElseGet(() -> Record.tombstone(Version.NONE));
    this.receipts =
        new ArrayList<>(
            rules.contains(Rule.KEEP_RECEIPTS) ? base.dedupState().receipts() : List.of());
    this.horizonMillis = base.dedupState().horizonMillis();
    this.room = MAX_RESULTS - base.dedupState().size();
    keepOutcomes(base.dedupState());
  }

  /// What is kept only out of doubt gets a new time. Otherwise the voters would doubt, too, and
  /// could pass their doubt back and forth for ever.
  private void keepOutcomes(DedupState dedupState) {
    for (StoredOutcome each : dedupState.outcomes()) {
      if (!retention.isOver(key, each.untilMillis(), now)) {
        keep(each.untilMillis() > wallMillis ? each : retention.renewed(each, now), outcomes);
      }
    }
    long until = dedupState.tableUntilMillis();
    if (!retention.isOver(key, until, now)) {
      tableUntilMillis =
          Math.max(tableUntilMillis, until > wallMillis ? until : retention.endMillis(wallMillis));
    }
  }

  /// An Idempotency-Key may be used again after its time. Then the later outcome counts.
  private static void keep(StoredOutcome outcome, Map<Long, StoredOutcome> kept) {
    kept.merge(
        outcome.idempotency(),
        outcome,
        (one, other) -> other.untilMillis() > one.untilMillis() ? other : one);
  }

  /// Applies batches, one after the other.
  ///
  /// A value that has expired becomes a tombstone before anybody is told that it is absent.
  /// Otherwise a node with a slower clock could still find or renew it.
  ///
  /// @param recalled what the idempotency table has for their Idempotency-Keys. A row counts as
  ///   long as a voter keeps it
  /// @param inIdempotencyTable outcomes that may leave the dedup state
  Proposal apply(
      List<Submission> submissions,
      List<StoredOutcome> recalled,
      List<StoredOutcome> inIdempotencyTable) {
    record = record.isExpiredAt(wallMillis) ? record.expired() : record;
    recalled.forEach(each -> keep(each, inTable));
    dropOldReceipts();
    submissions.forEach(each -> release(each.coordinator().id(), each.batch().number()));
    receipts.forEach(each -> replyRoom -= ChangeResult.replyBytes(each.results()));
    submissions.forEach(this::apply);
    for (StoredOutcome each : inIdempotencyTable) {
      outcomes.remove(each.idempotency(), each);
      tableUntilMillis = Math.max(tableUntilMillis, retention.renewed(each, now).untilMillis());
    }
    return proposal(false);
  }

  /// A coordinator has gone on to this batch, so it needs no earlier replies.
  void release(NodeId coordinator, long batch) {
    receipts.replaceAll(
        each ->
            each.coordinator().equals(coordinator)
                    && each.batch() < batch
                    && Receipt.areLarge(each.results())
                ? each.releasedBy(batch)
                : each);
  }

  /// The batches whose first change needs more work or room than this round has. They get neither a
  /// receipt nor an answer.
  List<Submission> postponed() {
    return postponed;
  }

  private void dropOldReceipts() {
    for (Iterator<Receipt> all = receipts.iterator(); all.hasNext(); ) {
      long until = all.next().untilMillis();
      if (until < wallMillis - HybridClock.MAX_AHEAD_MILLIS) {
        horizonMillis = Math.max(horizonMillis, until);
        all.remove();
      }
    }
  }

  /// A batch is applied only if it is later than its coordinator's receipt (!), and if its own
  /// receipt cannot have been dropped (!). So a wrong clock never makes it happen twice.
  private void apply(Submission submission) {
    Submit batch = submission.batch();
    Optional<Receipt> last = receiptOf(submission);
    if (!batch.hasChanges()
        || last.filter(receipt -> receipt.batch() >= batch.number()).isPresent()
        || batch.untilMillis() <= horizonMillis && rules.contains(Rule.RESPECT_HORIZON)) {
      return;
    }
    List<ChangeResult> results = new ArrayList<>(batch.changes().size());
    List<OperationKind> kinds = new ArrayList<>(batch.changes().size());
    for (Request request : batch.changes()) {
      if (room-- <= 0 && !results.isEmpty() || trips.lacksTimeFor(request, now)) {
        break;
      }
      Optional<Supplier<ChangeResult>> change = plan(request, batch);
      if (change.isEmpty() && results.isEmpty()) {
        postponed.add(submission);
        return;
      }
      if (change.isEmpty() || !submission.gate().admits(results.size(), now)) {
        break;
      }
      kinds.add(request.operation().kind());
      results.add(change.get().get());
      replyRoom -= results.getLast().replyBytes();
    }
    long until = Math.max(batch.untilMillis(), last.map(Receipt::untilMillis).orElse(0L));
    last.ifPresent(receipts::remove);
    receipts.add(
        new Receipt(
            submission.coordinator().id(),
            batch.number(),
            until,
            List.copyOf(results),
            List.copyOf(kinds)));
  }

  /// What a change will do, once it is admitted; empty if it has to wait for a later round.
  private Optional<Supplier<ChangeResult>> plan(Request request, Submit batch) {
    long idempotency = request.idempotency();
    if (idempotency == 0) {
      return plan(request);
    }
    long fingerprint = Fingerprint.of(request);
    StoredOutcome before = outcomes.getOrDefault(idempotency, inTable.get(idempotency));
    if (before != null) {
      return Optional.of(
          () ->
              before.fingerprint() == fingerprint
                  ? before.result()
                  : new ChangeResult.Invalid(ChangeResult.Cause.IDEMPOTENCY_KEY_REUSED));
    }
    long until = retention.endMillis(Math.max(wallMillis, batch.sentMillis()));
    return plan(request)
        .map(
            change ->
                () -> remember(new StoredOutcome(idempotency, fingerprint, until, change.get())));
  }

  private ChangeResult remember(StoredOutcome outcome) {
    ChangeResult result = outcome.result();
    boolean isFinal = !(result instanceof ChangeResult.Invalid(var cause) && cause.isTransient());
    if (result instanceof ChangeResult.Written
        || isFinal && rules.contains(Rule.REMEMBER_REFUSALS)) {
      outcomes.put(outcome.idempotency(), outcome);
    }
    return result;
  }

  private Optional<Supplier<ChangeResult>> plan(Request request) {
    var change = (Operation.Change) request.operation();
    Optional<Record> current = visible();
    if (!change.condition().holdsFor(current, wallMillis)) {
      return Optional.of(() -> new ChangeResult.Refused(current.map(Record::version)));
    }
    long expiresAtMillis = request.ttlMillis() == 0 ? 0 : wallMillis + request.ttlMillis();
    int mostReplyBytes =
        request.idempotency() == 0 ? Operation.Call.MAX_BYTES : DedupState.SHORT_REPLY_BYTES;
    return switch (change) {
      case Operation.BuiltIn builtIn ->
          Optional.of(() -> update(builtIn.apply(current, expiresAtMillis)));
      case Operation.Call call ->
          calls
              .run(call, current, mostReplyBytes)
              .filter(this::hasRoomFor)
              .map(made -> () -> update(made));
    };
  }

  private boolean hasRoomFor(Operation.Update update) {
    return update.replyBytes() <= Math.max(DedupState.SHORT_REPLY_BYTES, replyRoom);
  }

  private ChangeResult update(Operation.Update update) {
    return switch (update) {
      case Operation.Update.Impossible(var cause) -> new ChangeResult.Invalid(cause);
      case Operation.Update.Keep(var reply) -> new ChangeResult.Kept(reply);
      case Operation.Update.To(var value, long expiresAtMillis, var reply) -> {
        write(value, expiresAtMillis, record);
        yield new ChangeResult.Written(record.version(), reply);
      }
    };
  }

  /// Each write takes a step, which is its version. While the partition waits for a voter, a record
  /// says what its writer knew of the key when the wait began.
  ///
  /// The time of a version is its fencing token, so it rises whatever the clock says (!). The
  /// horizon stands for versions that were removed.
  private void write(Optional<Value> value, long expiresAtMillis, Record known) {
    ballot = ballot.next(wallMillis);
    if (rules.contains(Rule.RAISE_FENCING_TOKENS)) {
      HybridTimestamp last = record.version().ballot().time().max(known.version().ballot().time());
      ballot = ballot.after(last.max(HybridTimestamp.ofMillis(horizonMillis)));
    }
    Optional<Version> base =
        voters.absent().isEmpty()
            ? Optional.empty()
            : Optional.of(known.base().orElse(known.version()));
    record = new Record(new Version(ballot), value, value.isPresent() ? expiresAtMillis : 0, base);
  }

  /// Proposes the state again. An expired value stays: voters follow a repair even if its clock is
  /// wrong.
  ///
  /// @param restored of a voter that has returned. Its outcomes are kept, and its record is written
  ///   again if it is newer
  Proposal repair(Register restored) {
    keepOutcomes(restored.dedupState());
    restored
        .record()
        .filter(this::isNewer)
        .ifPresent(
            newer ->
                write(
                    newer.value().filter(_ -> newer.visibleAt(wallMillis)),
                    newer.expiresAtMillis(),
                    newer));
    return proposal(true);
  }

  /// Every record that was written since the partition was forced counts as later. So does a
  /// tombstone: it may have deleted the earlier record after that was written again.
  private boolean isNewer(Record earlier) {
    return record.version().ballot().epoch() < voters.forced()
        && earlier.version().compareTo(record.version()) > 0;
  }

  private Proposal proposal(boolean isRepair) {
    ballot = ballot.above(start) ? ballot : ballot.next(wallMillis);
    var dedupState =
        new DedupState(
            List.copyOf(receipts), horizonMillis, List.copyOf(outcomes.values()), tableUntilMillis);
    return new Proposal(ballot, record, dedupState, isRepair);
  }

  /// What the coordinator of a batch is told once the proposal is chosen; empty if it has gone on
  /// to a later batch. Its reads see the last record of the round.
  Optional<RegisterMessage> answer(Submission submission, int acknowledgements) {
    Submit batch = submission.batch();
    Optional<Receipt> receipt =
        receiptOf(submission).filter(last -> last.batch() >= batch.number());
    if (receipt.isEmpty() && batch.hasChanges()) {
      return Optional.of(
          new Declined(batch.number(), horizonMillis, submission.gate().unappliedMillis(now)));
    }
    if (receipt.filter(last -> last.batch() > batch.number()).isPresent()) {
      return Optional.empty();
    }
    List<ChangeResult> results = receipt.map(Receipt::results).orElse(List.of());
    Optional<Record> found = batch.hasReads() ? visible() : Optional.empty();
    return Optional.of(new Applied(batch.number(), ballot, acknowledgements, results, found));
  }

  private Optional<Receipt> receiptOf(Submission submission) {
    for (Receipt receipt : receipts) {
      if (receipt.coordinator().equals(submission.coordinator().id())) {
        return Optional.of(receipt);
      }
    }
    return Optional.empty();
  }

  private Optional<Record> visible() {
    return record.visibleAt(wallMillis) ? Optional.of(record) : Optional.empty();
  }
}
