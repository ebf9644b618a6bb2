package io.trefoil.core.register.proposer;

import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.memory.MemoryPool;
import io.trefoil.core.memory.MemoryUse;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Check;
import io.trefoil.core.model.IdempotencyRow;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.OperationKind;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.Register;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.register.protocol.RegisterMessage.Declined;
import io.trefoil.core.register.protocol.RegisterMessage.Holders;
import io.trefoil.core.register.protocol.RegisterMessage.Settled;
import io.trefoil.core.register.protocol.RegisterMessage.Submit;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.quorum.Deadline;
import io.trefoil.core.register.quorum.ReadAll;
import io.trefoil.core.register.quorum.RoundTrip;
import io.trefoil.core.register.quorum.Tally;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/// The proposer role of a node: changes keys for coordinators and for repairs
/// (docs/internals/registers.md).
///
/// This class is the entrance. It admits work, and hands it to the [KeyQueue] of its key, which
/// exists only while the key has work. Everything that must last is in the key's register on the
/// voters, so any node can take over from a proposer at any time.
public final class Proposer {

  /// Batches of further coordinators are served too, but never count as certainly unapplied.
  private static final int MAX_COORDINATORS = 20_000;

  /// Learns that work on a key has ended, possibly within the call that began the work.
  public interface Ending {

    /// @param isDone false if the voters did not answer in time, or could not be asked
    void ended(boolean isDone, RegisterTurn turn);
  }

  private final ProposerContext context;
  private final KeyQueue.Shared shared;
  private final Map<Key, KeyQueue> queues = new LinkedHashMap<>();

  /// The numbers of the last batches that each other node has submitted since this process started.
  private final Map<NodeId, ReplayWindow> lastBatches = new LinkedHashMap<>();

  /// When this process started, on the monotonic clock.
  private long startedMillis;

  public Proposer(ProposerContext context, MemoryPool memory) {
    this.context = context;
    this.shared =
        new KeyQueue.Shared(
            memory.open(MemoryUse.BATCHES),
            memory.open(MemoryUse.ROUNDS),
            memory.open(MemoryUse.LINGERING),
            new SlowLane(),
            new LockMonitor(context),
            new Term.Ended(),
            this::forget);
  }

  private void forget(Key key) {
    queues.remove(key);
    Check.that(
        !queues.isEmpty() || (shared.batchMemory().isUnused() && shared.valueMemory().isUnused()),
        "a proposer without work holds no memory");
  }

  /// Notes when the process started. Call this before anything else.
  public void started(Now now) {
    startedMillis = now.millis();
  }

  /// Takes a batch from another node. It is answered with `Applied` when a round has been chosen.
  /// It is answered with `Declined` at once if its first client has given up already, if the memory
  /// for batches is used up, or if this node lacks a map, a lease, or the time for an expiry. The
  /// coordinator then tries the next proposer. A malformed batch is declined too.
  ///
  /// The time that the batch spent on its way is subtracted from its timeouts. Otherwise a batch
  /// that lay in the socket of a frozen node would be applied long after its clients were told that
  /// it failed ([Rule#STOP_AT_DEADLINE]).
  ///
  /// @param waitedMillis how long the message may have waited while this process was frozen, if the
  ///   cluster's time may not show that yet
  public void submitted(Peer from, Submit batch, long waitedMillis, RegisterTurn turn) {
    if (batch.isRelease()) {
      queueOf(batch.key()).ifPresent(queue -> queue.release(from.id(), batch.number(), turn));
      return;
    }
    Now arrival = turn.now();
    long transitMillis = Math.max(0, context.clock().wallMillis(arrival) - batch.sentMillis());
    long elapsedMillis =
        context.rules().contains(Rule.STOP_AT_DEADLINE) ? Math.max(transitMillis, waitedMillis) : 0;
    long firstTimeoutMillis =
        batch.changes().isEmpty()
            ? batch.timeoutMillis()
            : batch.changes().getFirst().timeoutMillis();
    boolean canServe =
        elapsedMillis < firstTimeoutMillis
            && batch.isInItsLane()
            && !shared.batchMemory().isUsedUp()
            && !lacksTimeFor(batch, arrival);
    Optional<KeyQueue> queue = canServe ? queueOf(batch.key()) : Optional.empty();
    if (queue.isEmpty()) {
      turn.send(from, new Declined(batch.number(), 0, 0));
      return;
    }
    var gate = new RemoteGate(batch, arrival, elapsedMillis, isFirstArrival(from.id(), batch));
    Deadline deadline = Deadline.after(batch.timeoutMillis() - elapsedMillis, arrival);
    queue.get().add(new Submission(from, batch, deadline, gate), turn);
  }

  /// Whether the batch sets an expiry while this node does not know the cluster's time.
  private boolean lacksTimeFor(Submit batch, Now now) {
    return context.trips().lacksTime(now)
        && batch.changes().stream().anyMatch(change -> change.ttlMillis() != 0);
  }

  /// Whether it is certain that this process has not received the batch before.
  private boolean isFirstArrival(NodeId coordinator, Submit batch) {
    return (lastBatches.size() < MAX_COORDINATORS || lastBatches.containsKey(coordinator))
        && lastBatches.computeIfAbsent(coordinator, _ -> new ReplayWindow()).add(batch.number());
  }

  /// Admits each change of another node's batch until the change's own deadline.
  private final class RemoteGate implements Submission.Gate {
    private final Submit batch;
    private final Now arrival;
    private final long elapsedMillis;
    private boolean isUnapplied;

    RemoteGate(Submit batch, Now arrival, long elapsedMillis, boolean isFirstArrival) {
      this.batch = batch;
      this.arrival = arrival;
      this.elapsedMillis = elapsedMillis;
      this.isUnapplied = isFirstArrival;
    }

    @Override
    public boolean admits(int place, Now now) {
      isUnapplied = false;
      long leftMillis = batch.changes().get(place).timeoutMillis() - elapsedMillis;
      return !context.trips().isOver(Deadline.after(leftMillis, arrival), now);
    }

    @Override
    public long unappliedMillis(Now now) {
      return isUnapplied ? now.millis() - startedMillis : 0;
    }
  }

  /// Takes a batch from this node's own coordinator. The answer comes as a message, like that of
  /// any other proposer. If this node has no map or no lease, there is no answer.
  public void submitOwn(Submit batch, Submission.Gate gate, RegisterTurn turn) {
    // The batch stays a little longer than its clients wait. So the queue still exists when they
    // time out, and can tell them why.
    Deadline deadline = Deadline.after(batch.timeoutMillis() + 2, turn.now());
    var submission =
        new Submission(context.directory().peer(context.self()), batch, deadline, gate);
    queueOf(batch.key()).ifPresent(queue -> queue.add(submission, turn));
  }

  /// Why the work on a key has not finished; empty if this proposer has no work on the key.
  public Optional<Outcome.Reason> failureReason(Key key) {
    return Optional.ofNullable(queues.get(key)).map(KeyQueue::failureReason);
  }

  /// Whether a [#repair] can succeed: all voters of the partition are alive, keep up with their
  /// questions, and have disk space.
  public boolean canRepair(int partition) {
    return context
        .directory()
        .replicaSet(partition)
        .filter(context.trips().live()::areAllAble)
        .isPresent();
  }

  /// Brings all voters of a key to the same state. It first asks them for their ballots. If they
  /// agree, they are only told that the ballot is settled; if not, the key is written again. If a
  /// voter does not answer, the repair fails, and the caller should try again later.
  public void repair(Key key, Ending then, RegisterTurn turn) {
    int partition = context.directory().partitionOf(key);
    if (!context.trips().mayAsk(partition)) {
      then.ended(false, turn);
      return;
    }
    RoundTrip.Topic topic = backgroundTopic(key, partition, turn);
    new ReadAll(
            context.trips(),
            topic,
            OperationKind.REPAIR,
            (tally, later) -> compared(topic, tally, then, later))
        .ask(turn);
  }

  private void compared(RoundTrip.Topic topic, Tally tally, Ending then, RegisterTurn turn) {
    Ballot ballot = tally.highestAccepted();
    if (tally.isUnanimous() && !tally.isAgreed()) {
      rewrite(topic.key(), turn);
      await(topic.key(), then, turn);
      return;
    }
    if (tally.isAgreed() && !ballot.equals(Ballot.ZERO)) {
      var settled = new Settled(topic.key(), topic.partition(), ballot);
      context.settler().add(Holders.ALL, tally.voters().all(), settled, turn);
    }
    then.ended(tally.isAgreed(), turn);
  }

  /// Calls `then` when the present round of a key is over and no rewrite or [#tidy] waits. If the
  /// key has no round, `then` is called at once, with a failure.
  public void await(Key key, Ending then, RegisterTurn turn) {
    if (!queues.containsKey(key) || !queues.get(key).await(then)) {
      then.ended(false, turn);
    }
  }

  /// Writes the current state of a key again, under a ballot above every voter's promise. The
  /// record keeps its version.
  public void rewrite(Key key, RegisterTurn turn) {
    restore(key, Register.EMPTY, turn);
  }

  /// Like [#rewrite], for a voter that returns after its partition was recovered without it. The
  /// voter's record replaces the current one if it is newer, unless the key was written after the
  /// recovery. Calling this again while it is under way does no harm.
  ///
  /// @param newer what this node's replica holds for the key
  public void restore(Key key, Register newer, RegisterTurn turn) {
    var repair = new KeyQueue.Repair(newer, backgroundDeadline(turn));
    queueOf(key).ifPresent(queue -> queue.add(repair, turn));
  }

  /// Runs a round without changes, which replaces an expired value with a tombstone and drops the
  /// expired receipts of a key. A round that is outbid is repeated until the background deadline.
  public void tidy(Key key, RegisterTurn turn) {
    queueOf(key).ifPresent(queue -> queue.tidy(backgroundDeadline(turn), turn));
  }

  /// Handles `RegisterAlarm.SlowLaneDue`.
  public void slowLaneDue(RegisterTurn turn) {
    shared.slowLane().due(turn);
  }

  /// Handles `RegisterAlarm.PauseEnded`: the backoff of a key is over.
  public void pauseEnded(Key key, RegisterTurn turn) {
    Optional.ofNullable(queues.get(key)).ifPresent(queue -> queue.resume(turn));
  }

  /// Handles `RegisterAlarm.LockWaitDue`.
  public void lockWaitEnded(Key key, RegisterTurn turn) {
    Optional.ofNullable(queues.get(key)).ifPresent(queue -> queue.lockWaitEnded(turn));
  }

  /// Shares the time for long programs, also with those of transactions.
  public SlowLane slowLane() {
    return shared.slowLane();
  }

  /// The locks of transactions that this proposer has seen.
  public LockMonitor locks() {
    return shared.locks();
  }

  /// The deadline for work that no client waits for.
  static Deadline backgroundDeadline(RegisterTurn turn) {
    return Deadline.after(Request.DEFAULT_TIMEOUT_MILLIS, turn.now());
  }

  static RoundTrip.Topic backgroundTopic(Key key, int partition, RegisterTurn turn) {
    return new RoundTrip.Topic(key, partition, backgroundDeadline(turn), OptionalLong.empty());
  }

  /// Empty if this node may not propose now, or if the key is a row of an idempotency table. Such
  /// rows are written without Paxos.
  private Optional<KeyQueue> queueOf(Key key) {
    int partition = context.directory().partitionOf(key);
    return context.trips().mayAsk(partition) && !IdempotencyRow.isRow(key)
        ? Optional.of(
            queues.computeIfAbsent(key, _ -> new KeyQueue(context, shared, key, partition)))
        : Optional.empty();
  }
}
