package io.trefoil.core.register.transaction;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Check;
import io.trefoil.core.model.DecidedWrite;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.KeyLock;
import io.trefoil.core.model.LockId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Stage;
import io.trefoil.core.model.TransactionId;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.TransactionStep;
import io.trefoil.core.operation.TransactionStep.Offer;
import io.trefoil.core.register.coordinator.Withdrawal;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.quorum.Deadline;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// The fast case of an [Attempt], for one small transaction that has not had to wait:
/// 1. **Run** it on a [Guess] of its records ([StagedRun]).
/// 2. **Offer** all locks at once, each with its write. When all are staged, the transaction is
///    committed. Answer the client.
/// 3. **Record** that in the primary lock, and release the locks ([StagedLocks]).
///
/// If any key refuses, the staged locks are freed, and the transaction takes its locks first.
///
/// An offer without an answer may have been staged, and another node may then commit the
/// transaction. So the outcome is unknown until some lock is certain to be missing: its offer was
/// refused, or this attempt has aborted it ([Rule#DOUBT_SILENT_OFFERS]).
///
/// Source: Aguilera et al., Sinfonia, 2007; Taft et al., CockroachDB (parallel commits), 2020.
final class StagedAttempt implements RunningAttempt {

  /// The offers end this long before the client's deadline, so that their reasons reach the client.
  private static final long MARGIN_NANOS = 1_000_000;

  private enum Fate {
    OPEN,
    COMMITTED,
    /// Some lock is missing for good.
    ABORTED
  }

  /// What this attempt knows of one lock.
  private enum State {
    /// Its offer has no answer, or was refused.
    OFFERED,
    STAGED,
    /// An abort has been sent, and may have removed it.
    DOUBTFUL,
    /// The abort has had no effect: it was not done, or the lock is pinned, decided or gone. A
    /// resolver aborts only if some lock was never staged, or this attempt has removed one. So it
    /// still counts as staged.
    KEPT,
    FREED
  }

  private static final class Lock {
    final Offer offer;
    State state = State.OFFERED;
    Version version = Version.NONE;

    Lock(Offer offer) {
      this.offer = offer;
    }

    LockId id() {
      return new LockId(offer.key(), version);
    }

    /// Whether it was staged, and this attempt has certainly not removed it.
    boolean isHeld() {
      return state == State.STAGED || state == State.KEPT;
    }
  }

  private final TransactionSteps steps;
  private final TransactionId id;
  private final TransactionGroup group;
  private final OpenTransaction transaction;
  private final Consumer<RegisterTurn> ended;

  /// The primary lock comes first.
  private final List<Lock> locks = new ArrayList<>();

  /// Null until the offers are sent.
  private StagedRun run;

  private Fate fate = Fate.OPEN;

  /// Whether it aborts its staged locks, because an offer has no answer or waiting is useless.
  private boolean isGivingUp;

  /// The reason that the client gets if the fate stays open, or an optional transaction gives up.
  private Outcome.Reason doubt = new Outcome.Reason.TimedOut();

  /// The fewest voters that have accepted any of the locks.
  private int acknowledgements = Integer.MAX_VALUE;

  /// The offers, aborts and releases under way; the commit counts as one. The attempt ends at 0.
  private int openTasks;

  // On the monotonic clock.
  private long advancedNanos;

  /// From then on, an inquiry makes it give up, and optional offers are withdrawn.
  private long patienceEndNanos = Long.MAX_VALUE;

  /// @param ended runs when no step is under way any more
  StagedAttempt(
      TransactionSteps steps,
      TransactionId id,
      TransactionGroup group,
      Consumer<RegisterTurn> ended) {
    Check.that(group.members.size() == 1, "a staged attempt has one transaction");
    this.steps = steps;
    this.id = id;
    this.group = group;
    this.transaction = group.members.getFirst();
    this.ended = ended;
  }

  /// Whether a transaction that need not wait for its keys should try this.
  static boolean suits(TransactionSteps steps, OpenTransaction transaction) {
    return steps.context.directory().version() >= Stage.VERSION
        && transaction.function.mayWrite()
        && !transaction.function.onlyLocks()
        && transaction.keys().size() <= StagedRun.MAX_KEYS
        && transaction.function.bytes() <= StagedRun.MAX_BYTES;
  }

  @Override
  public void begin(RegisterTurn turn) {
    new Guess(steps, transaction).make(this::guessed, turn);
  }

  /// In the second half of its time, a transaction would too easily end as unknown.
  private void guessed(Optional<Map<Key, Record>> guess, RegisterTurn turn) {
    Deadline deadline = transaction.operation.deadline();
    run =
        guess
            .filter(
                _ ->
                    !deadline.isHalfOver(turn.now())
                        && !steps.context.trips().isOver(deadline, turn.now()))
            .flatMap(records -> StagedRun.of(steps.context, id, transaction, keys(), records, turn))
            .orElse(null);
    if (run == null) {
      ended.accept(turn);
      return;
    }
    steps.memory.count(run.bytes());
    if (steps.context.rules().contains(Rule.DOUBT_SILENT_OFFERS)) {
      transaction.operation.mayBeApplied = true;
    }
    advancedNanos = turn.nanos();
    patienceEndNanos = turn.nanos() + steps.patienceNanos(group.keys, 0, deadline, turn);
    var earlier =
        new Deadline(deadline.nanos() - MARGIN_NANOS, deadline.wallMillis(), deadline.sinceNanos());
    run.offers().forEach(offer -> send(offer, earlier, turn));
  }

  /// The primary first. It keeps the outcome, if there is one.
  private List<Key> keys() {
    Key primary =
        transaction.idempotency() == 0 ? steps.primaryKey(group) : transaction.function.key();
    return group.keys.stream().sorted(Comparator.comparing(key -> !key.equals(primary))).toList();
  }

  private void send(Offer offer, Deadline deadline, RegisterTurn turn) {
    var lock = new Lock(offer);
    locks.add(lock);
    openTasks++;
    steps.send(
        offer,
        steps.topic(offer.key(), deadline, transaction.operation.topic.client()),
        group.isOptional() ? Optional.of(withdrawal(offer.key())) : Optional.empty(),
        (step, later) -> offerEnded(lock, step, later),
        turn);
  }

  /// An offer may be too large for a datagram, and never arrives if TCP is blocked. Its substitute
  /// is small, and always refused, because an `untilMillis` of 0 counts as barred.
  private Withdrawal withdrawal(Key key) {
    var nothing = new Stage(key, 0, List.of(), Optional.empty(), List.of(), false);
    return new Withdrawal(patienceEndNanos, new Offer(key, id, Version.NONE, true, nothing));
  }

  private void offerEnded(Lock lock, TransactionSteps.Step step, RegisterTurn turn) {
    switch (step.outcome()) {
      case Outcome.Done staged -> {
        lock.state = State.STAGED;
        lock.version = staged.version();
        acknowledgements = Math.min(acknowledgements, staged.acknowledgements());
      }
      case Outcome.Unknown(var reason) -> {
        doubt = reason;
        isGivingUp = true;
      }
      case Outcome _ -> aborted();
    }
    taskEnded(turn);
  }

  private void abort(Lock lock, RegisterTurn turn) {
    lock.state = State.DOUBTFUL;
    openTasks++;
    steps.send(
        new TransactionStep.Abort(lock.id()),
        (step, later) -> {
          if (step.isDone()) {
            lock.state = State.FREED;
            aborted();
          } else if (!(step.outcome() instanceof Outcome.Unknown)) {
            lock.state = State.KEPT;
          }
          taskEnded(later);
        },
        turn);
  }

  private void aborted() {
    Check.that(fate != Fate.COMMITTED, "a committed transaction has all its locks");
    fate = Fate.ABORTED;
    transaction.operation.mayBeApplied = false;
  }

  private void taskEnded(RegisterTurn turn) {
    Check.that(openTasks > 0, "each task of an attempt ends once");
    openTasks--;
    advancedNanos = turn.nanos();
    advance(turn);
    if (openTasks == 0) {
      end(turn);
    }
  }

  /// Does what follows from the states of the locks.
  private void advance(RegisterTurn turn) {
    if (fate == Fate.OPEN && locks.stream().allMatch(Lock::isHeld)) {
      commit(turn);
    } else if (fate == Fate.OPEN && isGivingUp) {
      locks.stream().filter(lock -> lock.state == State.STAGED).forEach(lock -> abort(lock, turn));
    } else if (fate == Fate.ABORTED) {
      locks.stream().filter(Lock::isHeld).forEach(lock -> free(lock, turn));
    }
  }

  private void commit(RegisterTurn turn) {
    fate = Fate.COMMITTED;
    var held = new LinkedHashMap<Key, KeyLock>();
    locks.forEach(
        lock -> held.put(lock.offer.key(), KeyLock.staged(id, lock.version, lock.offer.stage())));
    var staged = new StagedLocks(steps, held, later -> advancedNanos = later.nanos());
    transaction.answer(
        Outcome.of(staged.placeholders().fill(run.result()), acknowledgements), turn);
    openTasks++;
    staged.finish(this::taskEnded, turn);
  }

  private void free(Lock lock, RegisterTurn turn) {
    lock.state = State.FREED;
    openTasks++;
    steps.send(
        new TransactionStep.Release(DecidedWrite.nothing(lock.id())),
        (_, later) -> taskEnded(later),
        turn);
  }

  /// An optional transaction (`Operation.isOptional`) that has used up its patience does not try
  /// again, because its commit would probably fail too.
  private void end(RegisterTurn turn) {
    if (fate == Fate.OPEN || group.isOptional() && turn.nanos() >= patienceEndNanos) {
      transaction.fail(steps.missingQuorum(group.keys).orElse(doubt), turn);
    }
    steps.memory.count(-run.bytes());
    ended.accept(turn);
  }

  @Override
  public long stalledMillis(RegisterTurn turn) {
    return (turn.nanos() - advancedNanos) / 1_000_000;
  }

  @Override
  public boolean isHeldUp() {
    return false;
  }

  /// It never waits for another transaction, so it is in no deadlock, and need not yield.
  @Override
  public void inquired(boolean mustYield, RegisterTurn turn) {
    if (run != null
        && (turn.nanos() >= patienceEndNanos || steps.missingQuorum(group.keys).isPresent())) {
      isGivingUp = true;
      advance(turn);
    }
  }
}
