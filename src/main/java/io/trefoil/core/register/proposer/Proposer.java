package io.trefoil.core.register.proposer;

import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Ballot;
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
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedSet;

/// Changes keys, for coordinators and for repairs (docs/internals/protocols/registers.md). Each key
/// with work has a [KeyQueue], which runs one [PaxosRound] at a time. All else is in the key's
/// register, so a proposer may forget everything.
public final class Proposer {

  private static final int MAX_OUTBID = 1_024;
  private static final int MAX_COORDINATORS = 20_000;

  final ProposerContext context;

  /// For batches that have no answer yet.
  final Allowance batches;

  /// For the values on which rounds build.
  final Allowance values;

  /// For values that are still sent to voters that are slower than a quorum.
  final Allowance lingering;

  final SlowLane slowLane = new SlowLane();

  private final Map<Key, KeyQueue> queues = new LinkedHashMap<>();

  /// The last keys of which some voter has refused this node's term. Their next round prepares.
  private final SequencedSet<Key> outbid = new LinkedHashSet<>();

  /// The batches that each other node has submitted in this run.
  private final Map<NodeId, ReplayWindow> lastBatches = new LinkedHashMap<>();

  private long startedMillis;

  /// @param memoryBytes about how much memory it may take for batches, and as much for values
  public Proposer(ProposerContext context, long memoryBytes) {
    this.context = context;
    this.batches = new Allowance(memoryBytes);
    this.values = new Allowance(memoryBytes / 2);
    this.lingering = new Allowance(memoryBytes / 2);
  }

  /// The run begins.
  public void started(Now now) {
    startedMillis = now.millis();
  }

  /// Another node submits a batch.
  ///
  /// @param waitedMillis how long the message may have waited while this process stood still. Just
  ///   after such a pause, the clock may not show it yet
  public void submitted(Peer from, Submit batch, long waitedMillis, RegisterTurn turn) {
    if (batch.isRelease()) {
      queueOf(batch.key()).ifPresent(queue -> queue.release(from.id(), batch.number(), turn));
      return;
    }
    Now arrival = turn.now();
    long underWay = Math.max(0, context.clock().wallMillis(arrival) - batch.sentMillis());
    long lost =
        context.rules().contains(Rule.STOP_AT_DEADLINE) ? Math.max(underWay, waitedMillis) : 0;
    long firstTimeout =
        batch.changes().isEmpty()
            ? batch.timeoutMillis()
            : batch.changes().getFirst().timeoutMillis();
    Optional<KeyQueue> queue =
        lost < firstTimeout && !batches.isUsedUp() ? queueOf(batch.key()) : Optional.empty();
    if (queue.isEmpty()) {
      turn.send(from, new Declined(batch.number(), 0, 0));
      return;
    }
    var inTime = new RemoteGate(batch, arrival, lost, isFirstCopy(from.id(), batch));
    Deadline deadline = Deadline.after(batch.timeoutMillis() - lost, arrival);
    queue.get().add(new Submission(from, batch, deadline, inTime), turn);
  }

  /// Whether no copy of a batch can have come before in this run.
  private boolean isFirstCopy(NodeId coordinator, Submit batch) {
    return (lastBatches.size() < MAX_COORDINATORS || lastBatches.containsKey(coordinator))
        && lastBatches.computeIfAbsent(coordinator, _ -> new ReplayWindow()).add(batch.number());
  }

  /// Admits the changes of another node's batch until their deadlines.
  private final class RemoteGate implements Submission.Gate {
    private final Submit batch;
    private final Now arrival;
    private final long lostMillis;
    private boolean isUnapplied;

    RemoteGate(Submit batch, Now arrival, long lostMillis, boolean isFirstCopy) {
      this.batch = batch;
      this.arrival = arrival;
      this.lostMillis = lostMillis;
      this.isUnapplied = isFirstCopy;
    }

    @Override
    public boolean admits(int place, Now now) {
      isUnapplied = false;
      long leftMillis = batch.changes().get(place).timeoutMillis() - lostMillis;
      return !context.trips().isOver(Deadline.after(leftMillis, arrival), now);
    }

    @Override
    public long unappliedMillis(Now now) {
      return isUnapplied ? now.millis() - startedMillis : 0;
    }
  }

  /// This node submits a batch. The answer comes as a message, like that of another proposer.
  public void submitOwn(Submit batch, Submission.Gate gate, RegisterTurn turn) {
    // The batch outlasts its clients, so that they can be told what it waits for.
    Deadline deadline = Deadline.after(batch.timeoutMillis() + 2, turn.now());
    var submission =
        new Submission(context.directory().peer(context.self()), batch, deadline, gate);
    queueOf(batch.key()).ifPresent(queue -> queue.add(submission, turn));
  }

  /// What the work on a key waits for; empty if there is none here.
  public Optional<Outcome.Reason> failureReason(Key key) {
    return Optional.ofNullable(queues.get(key)).map(KeyQueue::failureReason);
  }

  /// Whether all voters of a partition are alive and have space.
  public boolean canRepair(int partition) {
    return context
        .directory()
        .replicaSet(partition)
        .filter(context.trips().live()::areAllAliveWithSpace)
        .isPresent();
  }

  /// Learns that work on a key has ended, maybe within the call that began it.
  public interface Ending {

    /// @param isDone false if the voters did not answer in time, or could not be asked
    void ended(boolean isDone, RegisterTurn turn);
  }

  /// Makes all voters of a key hold the same; see [#canRepair]. If they do already, they are told
  /// so. If one does not answer, a later repair tries again.
  public void repair(Key key, Ending then, RegisterTurn turn) {
    int partition = context.directory().partitionOf(key);
    if (!context.trips().mayAsk(partition)) {
      then.ended(false, turn);
      return;
    }
    var topic = new RoundTrip.Topic(key, partition, ownDeadline(turn), OptionalLong.empty());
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

  /// Tells when the present round of a key has ended, and no rewrite waits.
  public void await(Key key, Ending then, RegisterTurn turn) {
    if (!queues.containsKey(key) || !queues.get(key).await(then)) {
      then.ended(false, turn);
    }
  }

  /// Writes the present record of a key again, under a ballot above all that was promised.
  public void rewrite(Key key, RegisterTurn turn) {
    restore(key, Register.EMPTY, turn);
  }

  /// The same, but this node's newer record replaces an older one, unless the key was written since
  /// its partition went on without this node. It may be called again while that is under way.
  public void restore(Key key, Register newer, RegisterTurn turn) {
    queueOf(key).ifPresent(queue -> queue.add(new KeyQueue.Repair(newer, ownDeadline(turn)), turn));
  }

  /// Has a round drop the receipts of a key whose time is over.
  public void dropOldReceipts(Key key, RegisterTurn turn) {
    queueOf(key).ifPresent(queue -> queue.release(NodeId.NONE, 0, turn));
  }

  /// The alarm of the [SlowLane].
  public void slowLaneDue(RegisterTurn turn) {
    slowLane.due(turn);
  }

  /// The pause of a key is over.
  public void pauseEnded(Key key, RegisterTurn turn) {
    Optional.ofNullable(queues.get(key)).ifPresent(queue -> queue.resume(turn));
  }

  /// The deadline for work that no client waits for.
  static Deadline ownDeadline(RegisterTurn turn) {
    return Deadline.after(Request.DEFAULT_TIMEOUT_MILLIS, turn.now());
  }

  private Optional<KeyQueue> queueOf(Key key) {
    int partition = context.directory().partitionOf(key);
    return context.trips().mayAsk(partition) && !IdempotencyRow.isRow(key)
        ? Optional.of(queues.computeIfAbsent(key, _ -> new KeyQueue(this, key, partition)))
        : Optional.empty();
  }

  void idle(Key key) {
    slowLane.leave(queues.remove(key));
  }

  void endTerm(Key key) {
    outbid.addLast(key);
    if (outbid.size() > MAX_OUTBID) {
      outbid.removeFirst();
    }
  }

  /// Whether [#endTerm] was called since the last time.
  boolean takeEndOfTerm(Key key) {
    return outbid.remove(key);
  }
}
