package io.trefoil.core.register.transaction;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.memory.Allowance;
import io.trefoil.core.model.Check;
import io.trefoil.core.model.DecidedWrite;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.LockId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.StoredOutcome;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.Source;
import io.trefoil.core.operation.TransactionStep;
import io.trefoil.core.register.coordinator.Coordinator;
import io.trefoil.core.register.coordinator.OpenOperation;
import io.trefoil.core.register.coordinator.Withdrawal;
import io.trefoil.core.register.proposer.ProposerContext;
import io.trefoil.core.register.proposer.SlowLane;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.quorum.Deadline;
import io.trefoil.core.register.quorum.RoundTrip;
import io.trefoil.core.register.quorum.RoundTrips;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// Sends the steps of transactions to their keys, for an attempt or the [LockResolver].
///
/// Results are delivered by [#proceed], at the end of an input. So a transaction never continues
/// while it, or another part of the protocol, is in the middle of its work.
public final class TransactionSteps {
  /// The time for a step that no client waits for. A slow cluster must still be able to finish it.
  private static final long TIMEOUT_MILLIS = Source.EXTENSION * Request.DEFAULT_TIMEOUT_MILLIS;

  /// The least time for which a step is awaited while others may wait for its transaction's locks.
  private static final long MIN_PATIENCE_NANOS = 300_000_000;

  /// On slow or distant nodes, such a step may take so many timeouts for a round trip.
  private static final int TIMEOUTS_PER_STEP = 4;

  final ProposerContext context;
  final SlowLane slowLane;
  final FetchBudget memory;
  private final Coordinator coordinator;
  private final Queue<Consumer<RegisterTurn>> ready = new ArrayDeque<>();

  /// An operation on one key of a transaction, and how it has ended.
  static final class Step {
    private OpenOperation operation;
    private Outcome outcome;

    Outcome outcome() {
      return outcome;
    }

    /// Whether it was applied.
    boolean isDone() {
      return outcome instanceof Outcome.Done;
    }

    /// Why it has no result; empty if it has one.
    Optional<Outcome.Reason> failure() {
      return switch (outcome) {
        case Outcome.NotDone(var reason) -> Optional.of(reason);
        case Outcome.Unknown(var reason) -> Optional.of(reason);
        case Outcome _ -> Optional.empty();
      };
    }

    /// The key's record at some time after the step, if the step
    /// [needs][TransactionStep#needsRecord] it.
    Optional<Record> record() {
      return operation.applied().flatMap(RegisterMessage.Applied::found);
    }

    /// The decision in a primary lock, according to [#record].
    List<DecidedWrite> decisionOf(LockId primary) {
      return record().map(found -> found.decisionOf(primary.version())).orElse(List.of());
    }

    List<StoredOutcome> recalled() {
      return operation.applied().orElseThrow().recalled();
    }

    int acknowledgements() {
      return operation.applied().orElseThrow().acknowledgements();
    }

    /// Until when its proposer has given a reason for the delay, on the monotonic clock.
    long excusedUntilNanos() {
      return operation.excusedUntilNanos;
    }

    /// Whether it has been waiting for another transaction for a while.
    boolean isHeldUp() {
      return !operation.isAnswered() && operation.isSetAside();
    }
  }

  public TransactionSteps(
      ProposerContext context, Coordinator coordinator, SlowLane slowLane, Allowance memory) {
    this.memory = new FetchBudget(memory);
    this.slowLane = slowLane;
    this.context = context;
    this.coordinator = coordinator;
  }

  /// Delivers the results that have arrived, and returns whether there were any.
  public boolean proceed(RegisterTurn turn) {
    boolean hasWork = !ready.isEmpty();
    while (!ready.isEmpty()) {
      ready.remove().accept(turn);
    }
    return hasWork;
  }

  /// Runs some work at the end of this input.
  void later(Consumer<RegisterTurn> work) {
    ready.add(work);
  }

  /// @param trace the request whose trace shows the operations on the key
  RoundTrip.Topic topic(Key key, Deadline deadline, OptionalLong trace) {
    return new RoundTrip.Topic(key, context.directory().partitionOf(key), deadline, trace);
  }

  /// The deadline of a step that must be finished even if its clients have left.
  static Deadline ownDeadline(RegisterTurn turn) {
    return Deadline.after(TIMEOUT_MILLIS, turn.now());
  }

  Step send(
      Operation operation,
      RoundTrip.Topic topic,
      BiConsumer<Step, RegisterTurn> then,
      RegisterTurn turn) {
    return send(operation, topic, Optional.empty(), then, turn);
  }

  Step send(
      Operation operation,
      RoundTrip.Topic topic,
      Optional<Withdrawal> withdrawal,
      BiConsumer<Step, RegisterTurn> then,
      RegisterTurn turn) {
    var step = new Step();
    step.operation =
        coordinator.runPart(
            operation,
            topic,
            withdrawal,
            (outcome, _) -> {
              Check.that(step.outcome == null, "a step has one outcome");
              step.outcome = outcome;
              later(next -> then.accept(step, next));
            },
            turn);
    return step;
  }

  /// Sends a step that no client waits for.
  void send(TransactionStep step, BiConsumer<Step, RegisterTurn> then, RegisterTurn turn) {
    send(step, topic(step.key(), ownDeadline(turn), OptionalLong.empty()), then, turn);
  }

  /// Ends a transaction whose fate is known: applies its writes, and frees its locks.
  ///
  /// A decision must stay until every write is applied, because a lock whose primary is gone counts
  /// as aborted. So the primary is released last, and only if all other releases were answered
  /// ([Rule#RELEASE_PRIMARY_LAST]). Otherwise the [LockResolver] tries again later.
  ///
  /// @param decision empty if the primary lock is gone
  /// @param locks known locks of the transaction. Those without a write in the decision are only
  ///   freed
  void complete(
      LockId primary,
      List<DecidedWrite> decision,
      Collection<LockId> locks,
      Consumer<RegisterTurn> advanced,
      Consumer<RegisterTurn> ended,
      RegisterTurn turn) {
    Map<LockId, DecidedWrite> writes = new LinkedHashMap<>();
    locks.forEach(lock -> writes.put(lock, DecidedWrite.nothing(lock)));
    decision.forEach(write -> writes.put(write.lock(), write));
    DecidedWrite last =
        Objects.requireNonNullElse(writes.remove(primary), DecidedWrite.nothing(primary));
    release(
        writes.values(),
        advanced,
        (areAnswered, later) -> {
          boolean mayForget = areAnswered || !context.rules().contains(Rule.RELEASE_PRIMARY_LAST);
          release(
              mayForget && !decision.isEmpty() ? List.of(last) : List.of(),
              advanced,
              (_, end) -> ended.accept(end),
              later);
        },
        turn);
  }

  /// Releases locks in any order.
  ///
  /// @param advanced runs after each release
  /// @param ended learns whether all releases were answered
  void release(
      Collection<DecidedWrite> writes,
      Consumer<RegisterTurn> advanced,
      BiConsumer<Boolean, RegisterTurn> ended,
      RegisterTurn turn) {
    List<Outcome.Reason> failures = new ArrayList<>(0);
    FanOut.Task<DecidedWrite> task =
        (write, done, next) ->
            send(
                new TransactionStep.Release(write),
                (step, later) -> {
                  step.failure().ifPresent(failures::add);
                  advanced.accept(later);
                  done.accept(later);
                },
                next);
    new FanOut<>(writes, () -> true, task, later -> ended.accept(failures.isEmpty(), later))
        .run(turn);
  }

  /// The key of a group's primary lock. An optional transaction prefers a key that another node
  /// proposes. If this node's streams are blocked, a large step then reaches no replica. In the own
  /// replica, it would hold up all rounds of this node on that key.
  Key primaryKey(TransactionGroup group) {
    RoundTrips trips = context.trips();
    return group.keys.stream()
        .filter(
            key ->
                !group.isOptional()
                    || !trips
                        .live()
                        .isFirstChoice(trips.voters(context.directory().partitionOf(key))))
        .findFirst()
        .orElse(group.keys.first());
  }

  /// How long to wait for steps on these keys before giving them up. That leaves half of the
  /// client's time for finding out whether they were applied.
  long patienceNanos(
      Collection<Key> keys, long transferNanos, Deadline deadline, RegisterTurn turn) {
    long nanos = MIN_PATIENCE_NANOS;
    for (Key key : keys) {
      int partition = context.directory().partitionOf(key);
      nanos = Math.max(nanos, TIMEOUTS_PER_STEP * context.trips().quorumTimeoutNanos(partition));
    }
    return Math.min(nanos + transferNanos, deadline.leftNanos(turn.now()) / 2);
  }

  /// The failure reason for the first of some keys whose live voters are no quorum.
  Optional<Outcome.Reason> missingQuorum(Collection<Key> keys) {
    for (Key key : keys) {
      Optional<Outcome.Reason> reason =
          coordinator.missingQuorum(context.directory().partitionOf(key));
      if (reason.isPresent()) {
        return reason;
      }
    }
    return Optional.empty();
  }
}
