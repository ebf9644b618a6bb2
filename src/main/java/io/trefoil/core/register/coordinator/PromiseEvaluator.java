package io.trefoil.core.register.coordinator;

import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.IdempotencyLog;
import io.trefoil.core.model.IdempotencyLog.Entry;
import io.trefoil.core.model.IdempotencyLog.Refusal;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Outcome.Reason;
import io.trefoil.core.register.protocol.RegisterMessage.Promised;
import io.trefoil.core.ring.Quorum;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Evaluates an operation by a quorum of promises. It is a pure function.
///
/// An operation with an Idempotency-Key is looked up in the key's log (decision 0026). If it is
/// there, that is its outcome. If not, it never happened: a log that was chosen is known to every
/// quorum, and this quorum has promised a higher ballot since.
///
/// For any other operation, three questions are answered in this order.
/// 1. **Was the operation done already?** If the highest record carries the operation's own
///    version, an earlier accept of it survived. Accepting that record again under the new ballot
///    completes it.
/// 2. **Is the current record chosen?** If no quorum holds the highest accepted ballot, its record
///    may or may not be chosen. It is first accepted again under the new ballot. A change built
///    directly on it would make it part of history, while its own writer could still find it on no
///    quorum and apply it a second time.
/// 3. **What became of an earlier attempt?** If an accept was sent before, the replicas report what
///    they remember. A quorum that accepted it under one ballot proves that it happened and was
///    overwritten. If so many did not accept it that the others are no quorum, it never happened.
///    It never will, because these replicas have promised a higher ballot since. A replica that
///    restarted or did not answer proves neither, and then the outcome may stay unknown.
final class PromiseEvaluator {

  private final OpenOperation operation;
  private final Set<Rule> rules;
  private final Now now;
  private final long wallMillis;
  private final Map<NodeId, Promised> promises = new LinkedHashMap<>(4);
  private final Optional<Record> current;
  private final IdempotencyLog log;

  /// @param wallMillis the coordinator's corrected wall clock
  PromiseEvaluator(OpenOperation operation, Set<Rule> rules, Now now, long wallMillis) {
    this.operation = operation;
    this.rules = rules;
    this.now = now;
    this.wallMillis = wallMillis;
    operation
        .tally
        .granted()
        .forEach(
            (voter, answer) -> {
              if (answer instanceof Promised promised) {
                promises.put(voter, promised);
              }
            });
    this.current = recordAt(operation.tally.highestAccepted());
    this.log = operation.restored.map(this::withItsOutcomes).orElseGet(this::newestLog);
  }

  /// The log with the highest ballot. Replicas that accepted the same one differ only in what has
  /// expired at some of them already, so the shortest is right.
  private IdempotencyLog newestLog() {
    IdempotencyLog newest = IdempotencyLog.EMPTY;
    for (Promised promise : promises.values()) {
      int order = promise.log().ballot().compareTo(newest.ballot());
      boolean shorter = promise.log().entries().size() < newest.entries().size();
      if (order > 0 || order == 0 && shorter) {
        newest = promise.log();
      }
    }
    return newest;
  }

  /// A record that is written again brings the outcomes that are stored with it. The client of its
  /// write may still repeat that.
  private IdempotencyLog withItsOutcomes(Register restored) {
    IdempotencyLog newest = newestLog();
    List<Entry> all = new ArrayList<>(newest.entries());
    restored.log().entries().stream()
        .filter(entry -> newest.find(entry.idempotency()).isEmpty())
        .forEach(all::add);
    return new IdempotencyLog(newest.ballot(), List.copyOf(all));
  }

  /// What to do next.
  Decision decide() {
    if (operation.isRemembered()) {
      return areBothChosen() ? decideOnce() : new Decision.Repair(proposal(current.orElseThrow()));
    }
    if (operation.attempted && current.isPresent() && isOwn(current.get())) {
      return new Decision.Finish(proposal(current.get()));
    }
    if (mustBuildOnChosen() && !isChosen()) {
      return new Decision.Repair(proposal(current.orElseThrow()));
    }
    return resolved().orElseGet(this::evaluate);
  }

  /// Reads and repairs need not build on a chosen record. A record that a repair replaces is older
  /// than the change of the voters, so its writer no longer asks about it.
  private boolean mustBuildOnChosen() {
    return !operation.isRead() && !operation.isRepair() && rules.contains(Rule.BUILD_ON_CHOSEN);
  }

  private boolean isChosen() {
    return operation.tally.isChosen(operation.tally.highestAccepted());
  }

  /// Whether record and log are both known to be chosen.
  private boolean areBothChosen() {
    List<NodeId> holders = new ArrayList<>(promises.size());
    promises.forEach(
        (voter, promise) -> {
          if (promise.log().ballot().equals(log.ballot())) {
            holders.add(voter);
          }
        });
    return isChosen() && Quorum.isMet(operation.tally.voters(), holders);
  }

  /// Answers from the log, or evaluates the operation for the first and only time.
  private Decision decideOnce() {
    Optional<Entry> before = log.find(operation.request.idempotency());
    if (before.isPresent()) {
      return new Decision.Conclude(outcomeOf(before.get()));
    }
    if (log.entries().size() >= IdempotencyLog.CAPACITY) {
      Reason full = new Reason.Contended();
      return new Decision.Conclude(
          operation.attempted ? new Outcome.Unknown(full) : new Outcome.NotDone(full));
    }
    return evaluate();
  }

  /// The outcome in an entry of the log. For a refusal, the log has only the version of the record
  /// that was checked.
  private Outcome outcomeOf(Entry entry) {
    return entry
        .refusal()
        .<Outcome>map(refusal -> new Outcome.Refused(refusal.current().map(Record::tombstone)))
        .orElseGet(() -> new Outcome.Done(entry.version(), operation.tally.granted().size()));
  }

  /// Resolves an earlier attempt; empty if there was none, or if it is certain that it never
  /// happened.
  private Optional<Decision> resolved() {
    if (operation.attempt.isEmpty() || !rules.contains(Rule.RESOLVE_BY_MEMORY)) {
      return Optional.empty();
    }
    AcceptEvidence acceptEvidence = new AcceptEvidence(operation, promises);
    int acceptances = acceptEvidence.acceptances();
    if (acceptances > 0) {
      Version version = operation.version.orElseThrow();
      return Optional.of(new Decision.Conclude(new Outcome.Done(version, acceptances)));
    }
    return acceptEvidence.isNever(operation.attempt.get(), now)
        ? Optional.empty()
        : Optional.of(new Decision.Undetermined());
  }

  private Decision evaluate() {
    return switch (operation.request.operation()) {
      case Operation.Get _, Operation.Inspect _ -> confirm(new Outcome.Found(visible()));
      case Operation.Put(_, Value value, Condition condition) ->
          holds(condition) ? write(Optional.of(value)) : refuse();
      case Operation.Delete(_, Condition condition) ->
          holds(condition) ? write(Optional.empty()) : refuse();
    };
  }

  private boolean holds(Condition condition) {
    return operation
        .restored
        .flatMap(Register::record)
        .map(this::isNewer)
        .orElseGet(() -> condition.holdsFor(current, wallMillis));
  }

  /// Whether an earlier record may be written again. Every record that was written since the
  /// partition was forced counts as later. So does a tombstone: it may have deleted the earlier
  /// record after that was written again.
  private boolean isNewer(Record earlier) {
    Version present = ground().version();
    return present.ballot().epoch() < operation.tally.voters().forced()
        && earlier.version().compareTo(present) > 0;
  }

  private Decision write(Optional<Value> value) {
    long expiresAtMillis = value.isPresent() ? operation.expiresAtMillis : 0;
    Record record = new Record(operation.version.orElseThrow(), value, expiresAtMillis, base());
    return new Decision.Apply(
        operation.isRemembered() ? remembering(record, Optional.empty()) : proposal(record));
  }

  /// While the partition waits for a voter, a record says what its writer knew of the key when the
  /// wait began.
  private Optional<Version> base() {
    if (operation.tally.voters().absent().isEmpty()) {
      return Optional.empty();
    }
    return operation
        .restored
        .flatMap(Register::record)
        .or(() -> current)
        .map(record -> record.base().orElse(record.version()))
        .or(() -> Optional.of(Version.NONE));
  }

  private Decision refuse() {
    Outcome refused = new Outcome.Refused(visible());
    if (!operation.isRemembered() || !rules.contains(Rule.REMEMBER_REFUSALS)) {
      return confirm(refused);
    }
    Refusal refusal = new Refusal(visible().map(Record::version));
    return new Decision.Confirm(remembering(ground(), Optional.of(refusal)), refused);
  }

  /// An outcome needs a chosen record. If a voter outside the quorum may still hold an accept of
  /// this operation, the record that was evaluated must also be accepted above it.
  private Decision confirm(Outcome outcome) {
    return !operation.isRepair()
            && isChosen()
            && !operation.attempted
            && current.filter(this::isExpired).isEmpty()
        ? new Decision.Conclude(outcome)
        : new Decision.Confirm(proposal(ground()), outcome);
  }

  /// The present record. Where nothing was ever written, it is a tombstone that is older than all
  /// writes: it must not replace a value that a returning voter still has.
  ///
  /// A value that has expired becomes a tombstone before anybody is told that it is absent.
  /// Otherwise another coordinator could still find or renew it, if its clock is slower or if it
  /// saw the value in time. A repair leaves the value: voters follow it even if its clock is wrong.
  private Record ground() {
    return current
        .map(record -> isExpired(record) && !operation.isRepair() ? record.expired() : record)
        .orElseGet(() -> Record.tombstone(Version.NONE));
  }

  private Proposal proposal(Record record) {
    return new Proposal(record, log.entries());
  }

  /// Proposes a record together with the operation's outcome.
  private Proposal remembering(Record record, Optional<Refusal> refusal) {
    Version version = operation.version.orElseThrow();
    List<Entry> all = new ArrayList<>(log.entries());
    all.add(new Entry(operation.request.idempotency(), version, refusal));
    return new Proposal(record, List.copyOf(all));
  }

  private Optional<Record> visible() {
    return current.filter(r -> r.visibleAt(wallMillis));
  }

  private boolean isExpired(Record record) {
    return record.isExpiredAt(wallMillis);
  }

  private boolean isOwn(Record record) {
    return operation.version.filter(record.version()::equals).isPresent();
  }

  private Optional<Record> recordAt(Ballot ballot) {
    return promises.values().stream()
        .filter(p -> p.accepted().equals(ballot))
        .findFirst()
        .flatMap(Promised::record);
  }

  /// What the voters are asked to accept.
  ///
  /// @param outcomes the content of the key's log
  record Proposal(Record record, List<Entry> outcomes) {}

  /// What a quorum of promises means for an operation.
  sealed interface Decision {

    /// A voter accepted its record: accept it again, and the operation is done.
    record Finish(Proposal proposal) implements Decision {}

    /// The highest record is not known to be chosen: accept it again, then start over.
    record Repair(Proposal proposal) implements Decision {}

    /// The condition holds: accept this.
    record Apply(Proposal proposal) implements Decision {}

    /// Accept this record again; once it is chosen, the outcome is known.
    record Confirm(Proposal proposal, Outcome outcome) implements Decision {}

    /// The answers do not tell what became of its record.
    record Undetermined() implements Decision {}

    /// Nothing more to do.
    record Conclude(Outcome outcome) implements Decision {}
  }
}
