package io.trefoil.core.register.transaction;

import io.trefoil.core.admission.AdaptiveLimit;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.Check;
import io.trefoil.core.model.DecidedWrite;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.KeyLock;
import io.trefoil.core.model.LockId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.TransactionId;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.TransactionStep;
import io.trefoil.core.register.coordinator.Withdrawal;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.quorum.Deadline;
import io.trefoil.core.register.quorum.RoundTrip;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// One attempt to run a group of transactions, by two-phase locking and a commit in one register:
/// 1. **Lock** one key, usually the first. This is the primary lock.
/// 2. **Lock** all other keys at once. Each of these locks names the primary lock.
/// 3. **Decide.** Run the transactions on the records that came with the locks ([Decision]). If one
///    asks for further keys, lock these too, and run it again.
/// 4. **Commit.** Store all writes in the primary lock, if it is still there. Answer the clients.
/// 5. **Release** the other keys with their writes, and then the primary lock.
///
/// Another node frees a lock of ours only after the primary lock has a decision or is gone, and a
/// lock that is gone never returns. So if the commit finds the primary lock, all other locks are
/// still held too, and the records that we have read are current.
///
/// Source: Peng and Dabek, Large-scale Incremental Processing Using Distributed Transactions and
/// Notifications (Percolator), 2010.
final class Attempt implements RunningAttempt {
  private final TransactionSteps steps;
  private final TransactionId id;
  private final TransactionGroup group;
  private final Consumer<RegisterTurn> ended;
  private final Predicate<Collection<Key>> claim;
  private final Decision decision;
  private final FetchBudget.Hold memory;

  /// The transactions that have not run yet.
  private final Queue<OpenTransaction> undecided;

  private final OptionalLong trace;

  /// The locks that were granted and are not being released. The first is the primary lock.
  private final List<LockId> locks = new ArrayList<>();

  private final Set<TransactionSteps.Step> lockRequests = new LinkedHashSet<>();

  /// False once the attempt has given up, or has begun to commit.
  private boolean isLocking = true;

  /// True from the moment at which the commit is sent, unless it is known to have failed.
  private boolean mayBeCommitted;

  /// The size of the values under its locks.
  private int lockedBytes;

  /// The five steps above are one task, and each release after [#giveUp] is another.
  private int openTasks = 1;

  /// When the last step has ended, on the monotonic clock.
  private long advancedNanos;

  /// The time that each further step may need for the transfer of the writes.
  private long transferNanos;

  /// @param claim adds keys to the group, unless another attempt of this node has one of them
  /// @param ended runs when no step is under way any more
  Attempt(
      TransactionSteps steps,
      TransactionId id,
      TransactionGroup group,
      Predicate<Collection<Key>> claim,
      Consumer<RegisterTurn> ended) {
    this.claim = claim;
    this.undecided = new ArrayDeque<>(group.members);
    this.steps = steps;
    this.id = id;
    this.group = group;
    this.ended = ended;
    this.decision = new Decision(steps.context);
    this.memory = steps.memory.new Hold();
    this.trace = group.members.getFirst().operation.topic.client();
  }

  @Override
  public void begin(RegisterTurn turn) {
    advanced(turn);
    Key first = steps.primaryKey(group);
    List<Key> rest = group.keys.stream().filter(key -> !key.equals(first)).toList();
    var others = new FanOut<>(rest, () -> isLocking, this::lock, this::decide).within(steps.memory);
    lock(first, others::run, turn);
  }

  private void lock(Key key, Consumer<RegisterTurn> done, RegisterTurn turn) {
    Optional<LockId> primary = locks.isEmpty() ? Optional.empty() : Optional.of(locks.getFirst());
    Check.that(isLocking, "no lock is requested after the commit or a release");
    Check.that(primary.isPresent() || lockRequests.isEmpty(), "the primary lock is taken first");
    var request = new TransactionStep.Lock(key, id, primary, group.idempotenciesAt(key));
    RoundTrip.Topic topic = steps.topic(key, TransactionSteps.ownDeadline(turn), trace);
    lockRequests.add(
        steps.send(
            request,
            topic,
            (step, later) -> {
              lockRequests.remove(step);
              advanced(later);
              locked(key, step, later);
              done.accept(later);
            },
            turn));
  }

  private void locked(Key key, TransactionSteps.Step step, RegisterTurn turn) {
    Optional<KeyLock> lock =
        step.record().flatMap(Record::lock).filter(held -> held.owner().equals(id));
    if (lock.isEmpty()) {
      step.failure()
          .filter(Outcome.Reason.NotReady.class::isInstance)
          .ifPresent(reason -> group.members.forEach(each -> each.fail(reason, turn)));
      giveUp(turn);
      return;
    }
    locks.add(new LockId(key, lock.get().version()));
    if (!isLocking) {
      releaseUnchanged(turn);
      return;
    }
    Record record = step.record().orElseThrow();
    decision.read(key, group.needsValue(key) ? record : record.withoutContent(), step.recalled());
    lockedBytes += record.valueBytes();
    if (decision.readBytes() > Operation.Transaction.MAX_READ_BYTES
        || (group.isOptional() && lockedBytes > Operation.Transaction.MAX_OPTIONAL_BYTES)) {
      readTooMuch(new Outcome.Invalid(ChangeResult.Cause.TRANSACTION_TOO_LARGE), turn);
    } else if (!memory.resize(decision.heldBytes())) {
      readTooMuch(new Outcome.NotDone(new Outcome.Reason.Overloaded()), turn);
    }
  }

  /// A single transaction ends with `outcome`. The members of a group try again, each alone.
  private void readTooMuch(Outcome outcome, RegisterTurn turn) {
    if (group.members.size() == 1) {
      group.members.getFirst().answer(outcome, turn);
    }
    group.members.forEach(each -> each.runsAlone = true);
    giveUp(turn);
  }

  /// Runs the next transaction, or commits if there is none.
  private void decide(RegisterTurn turn) {
    while (isLocking && !undecided.isEmpty()) {
      OpenTransaction next = undecided.remove();
      if (decision.needsRun(next, turn)) {
        run(next, steps.context.clock().wallMillis(turn.now()), turn);
        return;
      }
    }
    commit(turn);
  }

  /// A second run sees the same time and, unless one has expired, the same locked records. So it
  /// asks for the same keys.
  private void run(OpenTransaction transaction, long wallMillis, RegisterTurn turn) {
    if (!isLocking || transaction.isAnswered()) {
      decide(turn);
      return;
    }
    decision.expire(turn.now());
    new FunctionRun(
            steps,
            transaction,
            decision.records(),
            wallMillis,
            (result, later) -> hasRun(transaction, result, later))
        .proceed(turn);
  }

  private void hasRun(OpenTransaction transaction, FunctionRun.Result result, RegisterTurn turn) {
    if (isLocking && result.needsMoreKeys()) {
      List<Key> more =
          transaction.keys().stream().filter(key -> !group.keys.contains(key)).toList();
      if (claim.test(more)) {
        new FanOut<>(
                more,
                () -> isLocking,
                this::lock,
                later -> run(transaction, result.workspace().wallMillis(), later))
            .within(steps.memory)
            .run(turn);
        return;
      }
    } else if (isLocking) {
      decision.add(transaction, result, turn);
      if (!memory.resize(decision.heldBytes())) {
        readTooMuch(new Outcome.NotDone(new Outcome.Reason.Overloaded()), turn);
      }
    }
    decide(turn);
  }

  /// Even results without a write need the commit, which proves that the locks were held. If no
  /// other key is written, the release of the primary lock serves as the commit. But not for
  /// several clients: if the timeout of one ended the wait, nothing would tell the others what
  /// happened.
  private void commit(RegisterTurn turn) {
    Check.that(!mayBeCommitted, "an attempt commits once");
    Check.that(lockRequests.isEmpty(), "all lock requests end before the commit");
    Optional<Deadline> deadline = decision.deadline();
    if (isLocking
        && group.isOptional()
        && deadline.filter(each -> each.isHalfOver(turn.now())).isPresent()) {
      giveUp(turn); // Too little time may be left to withdraw the commit.
      failIfOptional(turn);
    }
    if (!isLocking || deadline.isEmpty()) {
      giveUp(turn);
      taskEnded(turn);
      return;
    }
    Check.that(locks.size() == group.keys.size(), "a commit has the locks of all its keys");
    isLocking = false;
    mayBeCommitted = true;
    LockId primary = locks.getFirst();
    List<DecidedWrite> writes =
        locks.stream().map(decision::writeOf).filter(DecidedWrite::hasEffect).toList();
    List<DecidedWrite> stored =
        !decision.isShared() && writes.stream().allMatch(write -> write.lock().equals(primary))
            ? List.of()
            : writes;
    advanced(turn);
    transferNanos = Value.transferMillis(DecidedWrite.bytesOf(writes)) * 1_000_000;
    TransactionStep commit =
        stored.isEmpty()
            ? new TransactionStep.Release(decision.writeOf(primary))
            : new TransactionStep.Commit(primary, stored);
    steps.send(
        commit,
        steps.topic(primary.key(), deadline.get(), trace),
        group.isOptional() ? Optional.of(withdrawal(deadline.get(), turn)) : Optional.empty(),
        (step, later) -> commitEnded(step, stored, later),
        turn);
  }

  /// A commit is often too large for a datagram, and never arrives if TCP is blocked. Its
  /// substitute is small, and always refused, because it names a version that is reserved for a
  /// write.
  private Withdrawal withdrawal(Deadline deadline, RegisterTurn turn) {
    Key key = locks.getFirst().key();
    Version noLock = decision.records().get(key).lock().orElseThrow().versionAfter(Version.NONE);
    return new Withdrawal(
        turn.nanos() + steps.patienceNanos(List.of(key), transferNanos, deadline, turn),
        new TransactionStep.Release(DecidedWrite.nothing(new LockId(key, noLock))));
  }

  private void commitEnded(
      TransactionSteps.Step commit, List<DecidedWrite> stored, RegisterTurn turn) {
    advanced(turn);
    commit.failure().ifPresent(_ -> decision.late());
    if (commit.isDone()) {
      committed(commit, stored, turn);
    } else if (commit.outcome() instanceof Outcome.Unknown(var reason)) {
      steps.send(
          new TransactionStep.Abort(locks.getFirst()),
          (abort, later) -> abortEnded(abort, reason, later),
          turn);
    } else {
      aborted(turn);
    }
  }

  /// The commit had no answer, and we have tried to abort. If the primary lock was already gone,
  /// another node has either aborted or completed the transaction, and we cannot tell which
  /// ([Rule#DOUBT_LOST_COMMITS]). The [LockResolver] then frees the remaining locks.
  private void abortEnded(TransactionSteps.Step abort, Outcome.Reason reason, RegisterTurn turn) {
    List<DecidedWrite> stored = abort.decisionOf(locks.getFirst());
    if (!stored.isEmpty()) {
      committed(abort, stored, turn);
    } else if (abort.isDone() || !steps.context.rules().contains(Rule.DOUBT_LOST_COMMITS)) {
      aborted(turn);
    } else {
      decision.unknown(reason, turn);
      taskEnded(turn);
    }
  }

  private void committed(
      TransactionSteps.Step proof, List<DecidedWrite> stored, RegisterTurn turn) {
    Check.that(mayBeCommitted, "clients get their results only after a commit");
    decision.committed(proof.acknowledgements(), turn);
    steps.complete(locks.getFirst(), stored, locks, this::advanced, this::taskEnded, turn);
  }

  private void aborted(RegisterTurn turn) {
    mayBeCommitted = false;
    decision.aborted();
    failIfOptional(turn);
    releaseUnchanged(turn);
    taskEnded(turn);
  }

  /// Optional transactions do not try again, because the next commit would probably fail too.
  private void failIfOptional(RegisterTurn turn) {
    if (group.isOptional()) {
      group.members.forEach(each -> each.fail(new Outcome.Reason.TimedOut(), turn));
    }
  }

  /// Frees all locks, including those that are granted later. Does nothing once the commit has
  /// begun, because the attempt then waits for nobody.
  private void giveUp(RegisterTurn turn) {
    if (isLocking) {
      isLocking = false;
      decision.aborted();
      releaseUnchanged(turn);
    }
  }

  private void releaseUnchanged(RegisterTurn turn) {
    Check.that(!mayBeCommitted, "locks are kept while their writes may be committed");
    Check.that(openTasks > 0, "an attempt that has ended starts no task");
    openTasks++;
    steps.release(
        locks.stream().map(DecidedWrite::nothing).toList(),
        this::advanced,
        (_, later) -> taskEnded(later),
        turn);
    locks.clear();
  }

  private void taskEnded(RegisterTurn turn) {
    Check.that(openTasks > 0, "each task of an attempt ends once");
    if (--openTasks == 0) {
      Check.that(mayBeCommitted || locks.isEmpty(), "an aborted attempt releases all its locks");
      memory.resize(0);
      ended.accept(turn);
    }
  }

  private void advanced(RegisterTurn turn) {
    advancedNanos = turn.nanos();
  }

  /// For how long no step has ended. Waiting for another transaction, for the slow lane, or for the
  /// transfer of large values does not count.
  @Override
  public long stalledMillis(RegisterTurn turn) {
    long since = isLocking && lockRequests.isEmpty() ? turn.nanos() : advancedNanos + transferNanos;
    for (TransactionSteps.Step step : lockRequests) {
      since = Math.max(since, step.excusedUntilNanos());
    }
    return Math.max(0, turn.nanos() - since) / 1_000_000;
  }

  @Override
  public boolean isHeldUp() {
    return AdaptiveLimit.weightOf(decision.readBytes()) == 1
        && lockRequests.stream().anyMatch(TransactionSteps.Step::isHeldUp);
  }

  @Override
  public void inquired(boolean mustYield, RegisterTurn turn) {
    if (mustYield || isHopeless()) {
      giveUp(turn);
    }
  }

  /// Whether it collects locks in vain: all clients have timed out, or a key has lost its quorum.
  private boolean isHopeless() {
    return isLocking
        && (group.members.stream().allMatch(OpenTransaction::isAnswered)
            || steps.missingQuorum(group.keys).isPresent());
  }
}
