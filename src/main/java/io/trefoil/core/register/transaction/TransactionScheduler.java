package io.trefoil.core.register.transaction;

import io.trefoil.core.model.Check;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.TransactionId;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.register.coordinator.OpenOperation;
import io.trefoil.core.register.proposer.ProposerContext;
import io.trefoil.core.register.protocol.RegisterAlarm;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.core.register.protocol.RegisterTurn;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Runs the transactions of this node's clients (docs/internals/transactions.md).
///
/// Each key belongs to at most one [Attempt] of this node. Transactions that need such a key wait
/// here, without any lock, and then run together as a [TransactionGroup]. No group overtakes an
/// older one with which it shares a key. A transaction that only reads first tries a
/// [ConsistentRead], and a small one whose keys are free a [StagedAttempt].
public final class TransactionScheduler {
  /// While this many transactions wait, further ones that would have to wait are refused.
  private static final int MAX_WAITING = 1_024;

  private final TransactionSteps steps;
  private final ProposerContext context;

  /// The transactions without an answer, by number.
  private final Map<Long, OpenTransaction> open = new LinkedHashMap<>();

  private final SortedMap<Long, OpenTransaction> waiting = new TreeMap<>();
  private final Map<TransactionId, RunningAttempt> attempts = new LinkedHashMap<>();

  /// The keys of the attempts.
  private final Set<Key> taken = new LinkedHashSet<>();

  /// The keys of the waiting transactions.
  private Set<Key> wanted = new LinkedHashSet<>();

  public TransactionScheduler(TransactionSteps steps) {
    this.steps = steps;
    this.context = steps.context;
  }

  /// Starts a transaction, which is answered by its deadline.
  public void begin(OpenOperation operation, RegisterTurn turn) {
    if (!steps.memory.admits(operation.request.operation().valueBytes())) {
      operation.fail(new Outcome.Reason.Overloaded(), turn);
      return;
    }
    var transaction =
        new OpenTransaction(
            context.clock().number(),
            context.clock().wallMillis(turn.now()),
            operation,
            steps.memory.new Hold(),
            open::remove);
    open.put(transaction.number, transaction);
    turn.wakeAt(new RegisterAlarm.TransactionDue(transaction.number), operation.deadline().nanos());
    if (transaction.function.mayWrite()) {
      takeLocks(transaction, turn);
    } else {
      new ConsistentRead(steps, transaction, later -> takeLocks(transaction, later)).begin(turn);
    }
  }

  private void takeLocks(OpenTransaction transaction, RegisterTurn turn) {
    if (transaction.function.isOptional()) {
      new SizeCheck(steps, transaction).run(later -> startOrQueue(transaction, later), turn);
    } else {
      startOrQueue(transaction, turn);
    }
  }

  private void startOrQueue(OpenTransaction transaction, RegisterTurn turn) {
    if (!canRun(transaction, turn)) {
      return;
    }
    if (areFree(transaction.keys())) {
      start(new TransactionGroup(transaction), StagedAttempt.suits(steps, transaction), turn);
    } else if (waiting.size() < MAX_WAITING) {
      queue(transaction);
    } else {
      transaction.fail(new Outcome.Reason.Overloaded(), turn);
    }
  }

  /// Fails a transaction at once if one of its keys has no quorum. It would hold up the clients of
  /// its other keys.
  private boolean canRun(OpenTransaction transaction, RegisterTurn turn) {
    steps.missingQuorum(transaction.keys()).ifPresent(reason -> transaction.fail(reason, turn));
    return !transaction.isAnswered();
  }

  private boolean areFree(Set<Key> keys) {
    return Collections.disjoint(taken, keys) && Collections.disjoint(wanted, keys);
  }

  private void queue(OpenTransaction transaction) {
    Check.that(!transaction.operation.mayBeApplied, "only a transaction without effect runs again");
    waiting.put(transaction.number, transaction);
    wanted.addAll(transaction.keys());
    transaction.operation.setAsideWhile(() -> true);
  }

  private void start(TransactionGroup group, boolean isStaged, RegisterTurn turn) {
    var id =
        new TransactionId(
            group.members.getFirst().sinceMillis, context.self(), context.clock().number());
    Consumer<RegisterTurn> ended = later -> ended(id, group, later);
    RunningAttempt attempt =
        isStaged
            ? new StagedAttempt(steps, id, group, ended)
            : new Attempt(steps, id, group, more -> claim(group, more), ended);
    Check.that(Collections.disjoint(taken, group.keys), "a key belongs to one attempt of a node");
    attempts.put(id, attempt);
    taken.addAll(group.keys);
    for (OpenTransaction each : group.members) {
      waiting.remove(each.number);
      steps.memory.count(each.function.bytes());
      each.operation.setAsideWhile(attempt::isHeldUp);
    }
    attempt.begin(turn);
  }

  /// Gives a running attempt more keys. If that fails, the transaction that needs them waits for
  /// them here.
  private boolean claim(TransactionGroup group, Collection<Key> more) {
    boolean isFree =
        Collections.disjoint(taken, more)
            && group.keys.size() + more.size() <= Operation.Transaction.MAX_SIZE;
    if (isFree) {
      group.keys.addAll(more);
      taken.addAll(more);
    }
    return isFree;
  }

  /// An attempt needs its keys no longer. Those of its transactions that have no answer certainly
  /// had no effect, and run again.
  private void ended(TransactionId id, TransactionGroup group, RegisterTurn turn) {
    attempts.remove(id);
    group.keys.forEach(taken::remove);
    Check.that(!attempts.isEmpty() || taken.isEmpty(), "attempts give all their keys back");
    for (OpenTransaction each : group.members) {
      steps.memory.count(-each.function.bytes());
      if (!each.isAnswered() && canRun(each, turn)) {
        queue(each);
      }
    }
    if (!Collections.disjoint(wanted, group.keys)) {
      startWaiting(turn);
    }
  }

  private void startWaiting(RegisterTurn turn) {
    wanted = new LinkedHashSet<>();
    for (TransactionGroup group : TransactionGroup.of(waiting.values())) {
      if (areFree(group.keys)) {
        start(group, false, turn);
      } else {
        wanted.addAll(group.keys);
      }
    }
  }

  /// Handles [RegisterAlarm.TransactionDue].
  public void timedOut(long number, RegisterTurn turn) {
    OpenTransaction transaction = open.get(number);
    if (transaction == null) {
      return;
    }
    Outcome.Reason otherwise =
        transaction.operation.isSetAside()
            ? new Outcome.Reason.Locked()
            : context.trips().whySilent(transaction.operation.topic.partition());
    transaction.fail(steps.missingQuorum(transaction.keys()).orElse(otherwise), turn);
    if (waiting.remove(number) != null) {
      startWaiting(turn);
    }
  }

  /// Answers a proposer that watches a lock of this node.
  public void inquired(Peer from, RegisterMessage.Inquire inquiry, RegisterTurn turn) {
    RunningAttempt attempt = attempts.get(inquiry.transaction());
    if (!inquiry.mustYield()) {
      turn.send(
          from,
          new RegisterMessage.Heartbeat(
              inquiry.transaction(),
              attempt != null,
              attempt == null ? 0 : attempt.stalledMillis(turn)));
    }
    if (attempt != null) {
      attempt.inquired(inquiry.mustYield(), turn);
    }
  }
}
