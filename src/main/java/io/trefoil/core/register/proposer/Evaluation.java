package io.trefoil.core.register.proposer;

import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.Check;
import io.trefoil.core.model.DecidedWrite;
import io.trefoil.core.model.DedupState;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.KeyLock;
import io.trefoil.core.model.Lane;
import io.trefoil.core.model.LockId;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.OperationKind;
import io.trefoil.core.model.Receipt;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.Stage;
import io.trefoil.core.model.StoredOutcome;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.TransactionStep;
import io.trefoil.core.register.protocol.Proposal;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.core.register.protocol.RegisterMessage.Applied;
import io.trefoil.core.register.protocol.RegisterMessage.Declined;
import io.trefoil.core.register.protocol.RegisterMessage.Submit;
import io.trefoil.core.ring.ReplicaSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// Computes the next state of a key from its current state, for one [PaxosRound]. It sends and
/// stores nothing. Call either [#applyBatches] or [#repair], once, and then read the results.
///
/// The current state need not be chosen: it may be a proposal that only one voter accepted before
/// its proposer died. That is safe for two reasons. The record and the dedup state are accepted
/// together, so every change that is part of the record also has its receipt and its outcome there.
/// And no client is answered before the next state is chosen, which includes all that it builds on.
final class Evaluation {
  private static final ChangeResult NOT_APPLIED = new ChangeResult.Refused(Optional.empty());

  private final ProposerContext context;
  private final RoundWork work;
  private final Register current;
  private final CallRunner calls;
  private final Now now;
  private final long wallMillis;
  private final ReplicaSet voters;

  // The next state, as far as it has been computed.
  private final Receipts receipts;
  private final IdempotentOutcomes outcomes;
  private Ballot ballot;
  private Record record;

  private final List<Submission> postponed = new ArrayList<>(0);
  private boolean hasPostponedCall;
  private ResultSpace space;
  private Proposal proposal;

  /// A key that was never written starts as a tombstone whose version is older than every write.
  /// With a newer version it would replace a value that a returning voter still has.
  ///
  /// @param current its promise is the ballot whose steps the writes take
  Evaluation(ProposerContext context, RoundWork work, Register current, CallRunner calls, Now now) {
    this.context = context;
    this.work = work;
    this.current = current;
    this.calls = calls;
    this.now = now;
    this.wallMillis = context.clock().wallMillis(now);
    this.voters = context.trips().voters(work.topic().partition());
    this.ballot = current.promised();
    this.record = current.record().orElseGet(() -> Record.tombstone(Version.NONE));
    this.receipts = new Receipts(current.dedupState(), context.rules());
    this.outcomes = new IdempotentOutcomes(work.key(), context, now);
    outcomes.keep(current.dedupState());
  }

  /// Applies the round's batches, one after the other.
  ///
  /// An expired value becomes a tombstone before anybody is told that the key is absent. Otherwise
  /// a node with a slower clock could still find the value afterwards, or extend its life.
  ///
  /// @param releases for each coordinator, the batch number below which it needs no replies
  /// @param recalled what the idempotency table holds for the Idempotency-Keys of the batches
  void applyBatches(Map<NodeId, Long> releases, List<StoredOutcome> recalled) {
    record = record.mustExpireAt(wallMillis) ? record.expired() : record;
    outcomes.recall(recalled);
    receipts.dropExpired(wallMillis);
    releases.forEach(receipts::release);
    for (Submission each : work.batches()) {
      if (each.batch().lane() == Lane.ORDINARY) {
        receipts.release(each.coordinator().id(), each.batch().number());
      }
    }
    space = new ResultSpace(current.dedupState().size(), receipts.replyBytes());
    for (Submission each : work.batches()) {
      if (each.batch().hasChanges() && receipts.isNew(each)) {
        apply(each);
      } else if (!each.batch().hasChanges() && isBlocked()) {
        postponed.add(each);
      }
    }
    outcomes.drop(work.offloaded());
    finish();
  }

  /// Whether reads and changes must wait: the key is locked, or its value has expired under a lock
  /// that this round has released. Only the next round may end such a value (see [PaxosRound]).
  private boolean isBlocked() {
    return context.trips().mustWaitFor(record) || record.mustExpireAt(wallMillis);
  }

  /// Applies the changes of a batch in their order, and stops at the first one that cannot be
  /// applied now. The receipt shows where we stopped, and the coordinator puts the remaining
  /// changes into its next batch. The limit on the number of results never stops the first change.
  /// If the first change has to wait, the batch is postponed and gets no receipt.
  private void apply(Submission submission) {
    Submit batch = submission.batch();
    if (batch.lane() == Lane.ORDINARY && isBlocked()) {
      postponed.add(submission);
      return;
    }
    List<ChangeResult> results = new ArrayList<>(batch.changes().size());
    List<OperationKind> kinds = new ArrayList<>(batch.changes().size());
    for (Request request : batch.changes()) {
      if (!space.takeResult() && !results.isEmpty()) {
        break;
      }
      Optional<ChangeResult> replayed = outcomes.replay(request);
      Optional<Supplier<ChangeResult>> change =
          replayed.isPresent() ? Optional.of(replayed::get) : plan(request);
      if (change.isEmpty() && results.isEmpty()) {
        hasPostponedCall |= request.operation() instanceof Operation.Call;
        postponed.add(submission);
        return;
      }
      if (change.isEmpty() || !submission.gate().admits(results.size(), now)) {
        break;
      }
      ChangeResult result = change.get().get();
      if (replayed.isEmpty()) {
        outcomes.remember(request, result, batch.sentMillis());
      }
      space.takeReply(result.replyBytes());
      results.add(result);
      kinds.add(request.operation().kind());
    }
    receipts.add(submission, results, kinds);
  }

  /// Works out a change without applying it yet. The two steps are separate because a change counts
  /// as "may have been applied" once it has passed its [Submission.Gate], and a change that we
  /// postpone should still be able to fail with "not done".
  ///
  /// @return the action that applies the change; empty if the change is a program that needs more
  ///   time, or more room for its reply, than this round has left, or if it has to wait for the
  ///   lock
  private Optional<Supplier<ChangeResult>> plan(Request request) {
    // A proposer that has missed the opening passes this check, but the voters refuse its epoch.
    if (request.isRestore() && !context.directory().isClosed()) {
      return Optional.of(() -> new ChangeResult.Invalid(ChangeResult.Cause.ALREADY_OPEN));
    }
    if (context.trips().lacksTimeFor(request, now)) {
      return Optional.of(() -> new ChangeResult.Invalid(ChangeResult.Cause.TIME_UNKNOWN));
    }
    var change = (Operation.Change) request.operation();
    Optional<Record> visible = visibleRecord();
    if (!change.condition().holdsFor(visible, wallMillis)) {
      return Optional.of(() -> new ChangeResult.Refused(visible.map(Record::version)));
    }
    long expiresAtMillis = request.expiresAtMillis(wallMillis);
    int maxReplyBytes =
        request.idempotency() == 0 ? Operation.Call.MAX_BYTES : DedupState.SHORT_REPLY_BYTES;
    return switch (change) {
      case Operation.Expire expire ->
          Optional.of(
              () -> update(calls.limited(expire.apply(visible, expiresAtMillis), visible, 0)));
      case Operation.BuiltIn builtIn ->
          Optional.of(() -> update(builtIn.apply(visible, expiresAtMillis)));
      case Operation.Call call ->
          calls
              .run(call, visible, maxReplyBytes)
              .filter(update -> space.fitsReply(update.replyBytes()))
              .map(update -> () -> update(update));
      case TransactionStep.Lock lock ->
          mayLock()
              ? Optional.of(
                  () ->
                      lock(
                          version -> new KeyLock(lock.owner(), version, lock.primary(), List.of())))
              : Optional.empty();
      case TransactionStep.Offer offer ->
          Optional.of(
              () ->
                  mayStage(offer)
                      ? lock(version -> KeyLock.staged(offer.owner(), version, offer.stage()))
                      : NOT_APPLIED);
      case TransactionStep.Pin pin -> Optional.of(() -> pin(pin));
      case TransactionStep.Commit(var primary, var writes) ->
          Optional.of(
              () ->
                  ifHeld(
                      primary,
                      held -> record = record.withLock(Optional.of(held.deciding(writes)))));
      case TransactionStep.Release(var write) -> Optional.of(() -> release(write));
      case TransactionStep.Abort(var lock) -> Optional.of(() -> abort(lock));
    };
  }

  private ChangeResult update(Operation.Update update) {
    Check.that(!context.trips().mustWaitFor(record), "no ordinary change is applied under a lock");
    return update.result(
        (value, expiresAtMillis) -> write(nextVersion(record), value, expiresAtMillis, record));
  }

  /// A lock does not overtake a postponed batch, which might otherwise never get its turn.
  private boolean mayLock() {
    return record.lock().isEmpty() && !isBlocked() && postponed.isEmpty() && outcomes.hasRoom();
  }

  /// The transaction must have run on exactly this record ([Rule#STAGE_ONLY_THE_GUESS]), and must
  /// not have run before ([Rule#STAGE_NO_RETRY]).
  private boolean mayStage(TransactionStep.Offer offer) {
    boolean isGuessed =
        record.version().equals(offer.guessed()) && record.value().isPresent() == offer.hasValue();
    boolean isRetry = offer.stage().outcomes().stream().anyMatch(outcomes::covers);
    return mayLock()
        && !receipts.isBarred(offer.owner(), offer.stage().untilMillis())
        && (isGuessed || !context.rules().contains(Rule.STAGE_ONLY_THE_GUESS))
        && !(isRetry && context.rules().contains(Rule.STAGE_NO_RETRY));
  }

  /// @param ofVersion makes the lock that has this version
  private ChangeResult lock(Function<Version, KeyLock> ofVersion) {
    Check.that(record.lock().isEmpty(), "a key has one lock at a time");
    Check.that(!record.mustExpireAt(wallMillis), "an expired value is not locked");
    KeyLock lock = ofVersion.apply(nextVersion(record));
    ballot = ballot.withStep(ballot.step() + KeyLock.RESERVED_VERSIONS);
    record = record.withLock(Optional.of(lock));
    return new ChangeResult.Written(lock.version(), Optional.empty());
  }

  /// From now on the lock stays until its transaction is decided ([Rule#PIN_STAGED_LOCKS]), or it
  /// never comes ([Rule#BAR_MISSING_LOCKS]). The primary lock needs no pin, because the decision
  /// fails without it.
  private ChangeResult pin(TransactionStep.Pin pin) {
    KeyLock lock = record.lock().filter(held -> held.owner().equals(pin.owner())).orElse(null);
    if (lock == null || lock.stage().isEmpty()) {
      if (context.rules().contains(Rule.BAR_MISSING_LOCKS)) {
        receipts.bar(pin.owner(), pin.untilMillis());
      }
      return NOT_APPLIED;
    }
    Stage stage = lock.stage().get();
    if (!stage.primary().equals(pin.key()) && context.rules().contains(Rule.PIN_STAGED_LOCKS)) {
      record =
          record.withLock(
              Optional.of(KeyLock.staged(lock.owner(), lock.version(), stage.pinned())));
    }
    return new ChangeResult.Written(lock.version(), Optional.empty());
  }

  private ChangeResult abort(LockId lock) {
    boolean isCommitted = !record.decisionOf(lock.version()).isEmpty();
    boolean isPinned = record.lock().flatMap(KeyLock::stage).filter(Stage::isPinned).isPresent();
    return isPinned || isCommitted && context.rules().contains(Rule.KEEP_DECISIONS)
        ? NOT_APPLIED
        : release(DecidedWrite.nothing(lock));
  }

  private ChangeResult release(DecidedWrite write) {
    return ifHeld(
        write.lock(),
        _ -> {
          write.record().ifPresent(this::writeDecided);
          write.outcomes().forEach(outcomes::remember);
          record = record.withLock(Optional.empty());
        });
  }

  /// The write has a version that its lock reserved. That version is too low only if a [#repair]
  /// has restored another record under the lock, after a forced recovery.
  private void writeDecided(Record decided) {
    if (decided.isExpiryTombstone() && decided.version().equals(record.version())) {
      record = record.expired();
      return;
    }
    boolean isLater = decided.version().compareTo(record.version()) > 0;
    write(
        isLater ? decided.version() : nextVersion(record),
        decided.value(),
        decided.expiresAtMillis(),
        record);
  }

  /// Applies a step if the key has the named lock ([Rule#MATCH_LOCKS]).
  private ChangeResult ifHeld(LockId named, Consumer<KeyLock> step) {
    Optional<KeyLock> held =
        record
            .lock()
            .filter(
                lock ->
                    lock.version().equals(named.version())
                        || !context.rules().contains(Rule.MATCH_LOCKS));
    held.ifPresent(step);
    return held.isPresent()
        ? new ChangeResult.Written(named.version(), Optional.empty())
        : NOT_APPLIED;
  }

  /// Takes the next step of the ballot, as the version of a write or a lock.
  ///
  /// The time of a version is the write's fencing token, so it must rise even if our clock is
  /// behind that of the previous proposer. We take a step that is large enough to pass the previous
  /// version, and also the horizon, which stands in for versions whose tombstones were removed
  /// ([Rule#RAISE_FENCING_TOKENS]).
  ///
  /// @param known the record that the writer has seen
  private Version nextVersion(Record known) {
    ballot = ballot.next(wallMillis);
    if (context.rules().contains(Rule.RAISE_FENCING_TOKENS)) {
      HybridTimestamp last = record.version().ballot().time().max(known.version().ballot().time());
      ballot = ballot.after(last.max(HybridTimestamp.ofMillis(receipts.horizonMillis())));
    }
    return new Version(ballot);
  }

  /// Replaces the record, and returns its version.
  ///
  /// After a forced recovery the partition waits for an absent voter, which may hold writes that we
  /// never saw. Until it returns, each record carries its *base*: the version that the key had when
  /// the wait began. The base later shows whether the writer knew the absent voter's value.
  ///
  /// @param known the record that the writer has seen
  private Version write(
      Version version, Optional<Value> value, long expiresAtMillis, Record known) {

    Optional<Version> base =
        voters.absent().isEmpty()
            ? Optional.empty()
            : Optional.of(known.base().orElse(known.version()));
    record =
        new Record(version, value, value.isPresent() ? expiresAtMillis : 0, base, record.lock());
    return version;
  }

  /// Proposes the current state again, merged with the register of a returning voter if the repair
  /// has one: that register's outcomes are kept, and its record is written again if it is newer.
  ///
  /// A repair leaves an expired current value as it is. Voters grant a repair's ballot without
  /// checking its time, so a repairing node with a wrong clock could delete the value early.
  void repair() {
    Register restored = work.restored().orElseThrow();
    outcomes.keep(restored.dedupState());
    restored
        .record()
        .filter(this::isNewerThanCurrent)
        .ifPresent(
            newer ->
                write(
                    nextVersion(newer),
                    newer.value().filter(_ -> newer.visibleAt(wallMillis)),
                    newer.expiresAtMillis(),
                    newer));
    finish();
  }

  /// Whatever was written since the forced recovery wins over the returning voter's record,
  /// whatever the versions say. That includes a tombstone: a client may have deleted the restored
  /// record after an earlier repair wrote it.
  private boolean isNewerThanCurrent(Record restored) {
    return record.version().ballot().epoch() < voters.forced()
        && restored.version().compareTo(record.version()) > 0;
  }

  /// A proposal needs a ballot of its own, so a round without a write takes one step, too.
  private void finish() {
    Check.that(proposal == null, "an evaluation makes one proposal");
    ballot = ballot.above(current.promised()) ? ballot : ballot.next(wallMillis);
    var dedupState =
        new DedupState(
            receipts.toList(),
            receipts.horizonMillis(),
            outcomes.toList(),
            outcomes.tableUntilMillis());
    proposal = new Proposal(ballot, record, dedupState, work.isRepair());
  }

  /// The next state, with the ballot under which to propose it.
  Proposal proposal() {
    return proposal;
  }

  /// The batches whose first change has to wait for a later round. They get no receipt and no
  /// answer.
  List<Submission> postponed() {
    return postponed;
  }

  /// Whether a batch was postponed because of its program. Otherwise they all wait for a
  /// transaction.
  boolean hasPostponedCall() {
    return hasPostponedCall;
  }

  /// Whether there is nobody to answer and nothing to store, so that the proposal can be dropped.
  boolean hasNoEffect() {
    return postponed.size() == work.batches().size()
        && work.offloaded().isEmpty()
        && current.record().filter(before -> before.mustExpireAt(wallMillis)).isEmpty()
        && proposal.dedupState().equals(current.dedupState());
  }

  /// The answer to a batch that was not postponed. It may be sent only when the proposal is chosen.
  /// The reads of the batch see the last record of the round. If that record is locked, the lock
  /// was taken after the batch had arrived, so its value is still recent enough.
  ///
  /// @param acknowledgements how many voters have accepted the proposal
  /// @return empty if the coordinator has gone on to a later batch, and expects no answer
  Optional<RegisterMessage> answer(Submission submission, int acknowledgements) {
    Check.that(!postponed.contains(submission), "a postponed batch gets no answer");
    Submit batch = submission.batch();
    Optional<Receipt> receipt =
        receipts.lastOf(submission).filter(last -> last.batch() >= batch.number());
    if (receipt.isEmpty() && batch.hasChanges()) {
      // We did not apply the batch, because it may have had a receipt that was dropped.
      long unappliedMillis = submission.gate().unappliedMillis(now);
      return Optional.of(new Declined(batch.number(), receipts.horizonMillis(), unappliedMillis));
    }
    if (receipt.filter(last -> last.batch() > batch.number()).isPresent()) {
      return Optional.empty();
    }
    List<ChangeResult> results = receipt.map(Receipt::results).orElse(List.of());
    return Optional.of(
        new Applied(
            batch.number(), ballot, acknowledgements, results, found(batch), recalled(submission)));
  }

  private Optional<Record> found(Submit batch) {
    if (!batch.hasReads()) {
      return Optional.empty();
    }
    return batch.lane() == Lane.ORDINARY ? visibleRecord() : Optional.of(record);
  }

  private List<StoredOutcome> recalled(Submission submission) {
    return submission
        .lockRequest()
        .map(
            lock ->
                lock.idempotencies().stream()
                    .flatMap(each -> outcomes.find(each).stream())
                    .toList())
        .orElse(List.of());
  }

  /// The record, unless it is a tombstone. An expired value has become one at the start of the
  /// round.
  private Optional<Record> visibleRecord() {
    return record.value().isPresent()
        ? Optional.of(record.withLock(Optional.empty()))
        : Optional.empty();
  }
}
