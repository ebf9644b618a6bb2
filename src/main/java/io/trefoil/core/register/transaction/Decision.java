package io.trefoil.core.register.transaction;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.Check;
import io.trefoil.core.model.DecidedWrite;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.LockId;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.StoredOutcome;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Workspace;
import io.trefoil.core.register.proposer.ProposerContext;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.quorum.Deadline;
import io.trefoil.core.register.quorum.RoundTrips;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Collects the writes of the transactions of an [Attempt], one after the other, and keeps their
/// results until the commit has ended.
///
/// A committed write must not fail at its key. So whatever could prevent it is checked here.
final class Decision {
  private final ProposerContext context;
  private final Map<Key, Record> records = new LinkedHashMap<>();
  private final Set<Key> written = new LinkedHashSet<>();

  /// For each key, the outcomes that it has, and those that it must store.
  private final Map<Key, List<StoredOutcome>> recalled = new LinkedHashMap<>();

  private final Map<Key, List<StoredOutcome>> remembered = new LinkedHashMap<>();
  private final Map<OpenTransaction, ChangeResult> results = new LinkedHashMap<>();
  private int readBytes;
  private int recalledBytes;
  private long storedBytes;

  Decision(ProposerContext context) {
    this.context = context;
  }

  /// Adds a locked key.
  void read(Key key, Record record, List<StoredOutcome> outcomes) {
    Check.that(record.lock().isPresent(), "a decision builds on locked records");
    Check.that(!records.containsKey(key), "an attempt locks each key once");
    records.put(key, record);
    recalled.put(key, outcomes);
    readBytes += record.valueBytes();
    recalledBytes += StoredOutcome.replyBytes(outcomes);
  }

  /// The size of the values that were read, in bytes.
  int readBytes() {
    return readBytes;
  }

  /// The size of all values, writes and results that are kept here, in bytes.
  long heldBytes() {
    return storedBytes + readBytes + recalledBytes;
  }

  /// Ends the values that have expired since they were locked, so that the next transaction sees
  /// all keys at one instant ([Rule#EXPIRE_AT_ONE_INSTANT]). Their tombstones are committed like
  /// writes, so they cannot return. Only an agreed time counts, or one at which a proposer has
  /// ended a value.
  void expire(Now now) {
    long wallMillis = context.clock().wallMillis(now);
    long proven =
        Math.min(latestExpiry(records.values()), wallMillis + HybridClock.MAX_AHEAD_MILLIS);
    long instant = context.trips().lacksTime(now) ? proven : Math.max(proven, wallMillis);
    for (Map.Entry<Key, Record> each : records.entrySet()) {
      Record record = each.getValue();
      if (record.isExpiredAt(instant) && context.rules().contains(Rule.EXPIRE_AT_ONE_INSTANT)) {
        each.setValue(record.expired().withLock(record.lock()));
        written.add(each.getKey());
      }
    }
  }

  /// The latest time at which one of these records has expired, in milliseconds since 1970; 0 if
  /// none has.
  static long latestExpiry(Collection<Record> records) {
    long latest = 0;
    for (Record record : records) {
      latest = record.isExpiryTombstone() ? Math.max(latest, record.expiresAtMillis()) : latest;
    }
    return latest;
  }

  /// The records after the transactions that have been added.
  Map<Key, Record> records() {
    return records;
  }

  /// Whether a transaction must still be run: its client waits, and it is not a retry.
  boolean needsRun(OpenTransaction transaction, RegisterTurn turn) {
    if (context.trips().isTooLate(transaction.operation.deadline(), turn.now())) {
      transaction.fail(new Outcome.Reason.TimedOut(), turn);
    }
    return !transaction.isAnswered() && !wouldHurry(transaction) && !replay(transaction);
  }

  /// Whether a transaction would shorten the time for the commit of one that has already lost a
  /// commit in that way. It is then left for the next attempt.
  private boolean wouldHurry(OpenTransaction next) {
    long nanos = next.operation.deadline().nanos();
    return results.keySet().stream()
        .anyMatch(each -> each.hasMissedCommit && nanos < each.operation.deadline().nanos());
  }

  /// Whether the clients of several transactions wait for the commit.
  boolean isShared() {
    return results.size() > 1;
  }

  /// Notes that the commit has not ended by its deadline.
  void late() {
    results.keySet().forEach(each -> each.hasMissedCommit = true);
  }

  /// Adds a transaction that has run on the [#records]. If its writes do not fit into the decision
  /// any more, it is left for the next attempt.
  void add(OpenTransaction transaction, FunctionRun.Result run, RegisterTurn turn) {
    if (!run.result().isSuccess()) {
      run.workspace().written().clear();
    }
    obstacle(run.workspace().written(), turn.now())
        .ifPresent(reason -> transaction.fail(reason, turn));
    long bytes = run.writtenBytes() + run.result().replyBytes();
    if (!transaction.isAnswered()
        && (results.isEmpty() || storedBytes + bytes <= Operation.Transaction.MAX_WRITE_BYTES)) {
      storedBytes += bytes;
      include(transaction, run.result(), run.workspace());
    }
  }

  /// Takes the stored result if the transaction's Idempotency-Key was used before, perhaps in this
  /// very attempt. If that result was [withheld][StoredOutcome#withheld], the next attempt asks
  /// again.
  private boolean replay(OpenTransaction transaction) {
    Key key = transaction.function.key();
    Optional<StoredOutcome> before =
        Stream.concat(recalled.get(key).stream(), remembered.getOrDefault(key, List.of()).stream())
            .filter(each -> each.idempotency() == transaction.idempotency())
            .max(StoredOutcome.RECENCY);
    Optional<ChangeResult> result =
        before.flatMap(found -> context.replay(transaction.operation.request, found));
    if (result.isPresent() && !before.orElseThrow().isWithheld()) {
      results.put(transaction, result.get());
    }
    return result.isPresent();
  }

  /// Why the cluster cannot take some writes now.
  private Optional<Outcome.Reason> obstacle(Map<Key, Record> writes, Now now) {
    RoundTrips trips = context.trips();
    for (Map.Entry<Key, Record> write : writes.entrySet()) {
      long expiry = write.getValue().expiresAtMillis();
      if (expiry != 0
          && expiry != records.get(write.getKey()).expiresAtMillis()
          && trips.lacksTime(now)) {
        return Optional.of(new Outcome.Reason.TimeUnknown());
      }
      List<NodeId> full =
          trips.live().tooManyFull(trips.voters(context.directory().partitionOf(write.getKey())));
      if (!full.isEmpty()
          && !records.get(write.getKey()).isFreedBy(write.getValue().value(), expiry)) {
        return Optional.of(new Outcome.Reason.DiskFull(full));
      }
    }
    return Optional.empty();
  }

  private void include(OpenTransaction transaction, ChangeResult result, Workspace workspace) {
    Check.that(!results.containsKey(transaction), "a transaction is in a decision once");
    Check.that(
        workspace.missing().isEmpty() || !result.isSuccess(),
        "a transaction succeeds only if it had all its keys");
    Check.that(workspace.work() <= workspace.maxWork(), "a run that was cut short is discarded");
    results.put(transaction, result);
    records.putAll(workspace.written());
    written.addAll(workspace.written().keySet());
    transaction.operation.mayBeApplied = !workspace.written().isEmpty();
    transaction
        .outcome(result, context.retention().endMillis(workspace.wallMillis()))
        .ifPresent(
            outcome ->
                remembered
                    .computeIfAbsent(transaction.function.key(), _ -> new ArrayList<>())
                    .add(outcome));
  }

  /// Until when the commit may begin: the first deadline of its transactions. Empty if it has none.
  Optional<Deadline> deadline() {
    return results.keySet().stream()
        .map(each -> each.operation.deadline())
        .min(Comparator.comparingLong(Deadline::nanos));
  }

  /// What happens to the key of a lock.
  DecidedWrite writeOf(LockId lock) {
    Key key = lock.key();
    Optional<Record> record =
        written.contains(key)
            ? Optional.of(records.get(key).withLock(Optional.empty()))
            : Optional.empty();
    return new DecidedWrite(lock, record, remembered.getOrDefault(key, List.of()));
  }

  /// Gives the clients their results.
  void committed(int acknowledgements, RegisterTurn turn) {
    results.forEach((each, result) -> each.answer(Outcome.of(result, acknowledgements), turn));
  }

  /// Notes that nothing took effect.
  void aborted() {
    results.keySet().forEach(each -> each.operation.mayBeApplied = false);
  }

  /// Ends the transactions that have writes as unknown. The others can safely run again.
  void unknown(Outcome.Reason reason, RegisterTurn turn) {
    results.keySet().stream()
        .filter(each -> each.operation.mayBeApplied)
        .forEach(each -> each.fail(reason, turn));
  }
}
