package io.trefoil.core.snapshot.owner;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Check;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.SnapshotId;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.TimeoutCause;
import io.trefoil.core.snapshot.protocol.SnapshotAlarm;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Checksums;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Drop;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Gone;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Keep;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Locate;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Located;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Pause;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Paused;
import io.trefoil.core.snapshot.protocol.SnapshotPart;
import io.trefoil.core.snapshot.protocol.SnapshotTimes;
import io.trefoil.core.snapshot.protocol.SnapshotTurn;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/// Takes snapshots for the clients of this node, and keeps them alive while they are read.
///
/// The first nodes to pause that are a quorum of every partition become the holders, so nobody
/// waits for a slow node. The owner then lets them go on. If each confirms that it was still
/// paused, all were paused at that instant. A request makes one attempt, and the client retries.
public final class SnapshotOwner {

  /// How many snapshots one node owns at most.
  private static final int MAX_SNAPSHOTS = 8;

  private final NodeId self;
  private final LongSupplier numbers;
  private final ClusterDirectory directory;
  private final Set<Rule> rules;
  private final Map<Long, Owned> snapshots = new LinkedHashMap<>();

  private enum Phase {
    PAUSING(SnapshotTimes.REPEAT, SnapshotTimes.MAX_PAUSE),
    CONFIRMING(SnapshotTimes.REPEAT, SnapshotTimes.MAX_PAUSE.multipliedBy(2)),
    OPEN(SnapshotTimes.RENEWAL, SnapshotTimes.MAX_IDLE);

    final Duration period;
    final Duration limit;

    Phase(Duration period, Duration limit) {
      this.period = period;
      this.limit = limit;
    }
  }

  private static final class Owned {
    final long number;
    final long requestNumber;
    final SnapshotPlan plan;

    /// The nodes that get this phase's message again.
    final Set<NodeId> awaited = new LinkedHashSet<>();

    Phase phase = Phase.PAUSING;

    /// When the phase began, or the snapshot was last read.
    long sinceNanos;

    Owned(long number, long requestNumber, SnapshotPlan plan) {
      this.number = number;
      this.requestNumber = requestNumber;
      this.plan = plan;
    }
  }

  public SnapshotOwner(
      NodeId self, LongSupplier numbers, ClusterDirectory directory, Set<Rule> rules) {
    this.self = self;
    this.numbers = numbers;
    this.directory = directory;
    this.rules = rules;
  }

  /// Begins a snapshot. Nobody is paused if too few voters are alive.
  public void take(long requestNumber, SnapshotTurn turn) {
    var plan = new SnapshotPlan(directory, rules);
    List<NodeId> alive = plan.voters().filter(directory::isReachable).toList();
    if (snapshots.size() >= MAX_SNAPSHOTS) {
      turn.reply(requestNumber, new Outcome.NotDone(new Outcome.Reason.Overloaded()));
    } else if (!plan.isCompleteWith(alive)) {
      turn.reply(
          requestNumber, new Outcome.NotDone(TimeoutCause.reason(plan.sets, alive::contains)));
    } else {
      var snapshot = new Owned(numbers.getAsLong(), requestNumber, plan);
      snapshots.put(snapshot.number, snapshot);
      enter(Phase.PAUSING, snapshot, alive, turn);
    }
  }

  private void enter(Phase phase, Owned snapshot, Collection<NodeId> nodes, SnapshotTurn turn) {
    Check.that(
        phase.compareTo(snapshot.phase) >= 0, "a snapshot never returns to an earlier phase");
    Check.that(
        phase != Phase.OPEN || (snapshot.phase == Phase.CONFIRMING && snapshot.awaited.isEmpty()),
        "a snapshot opens only when all holders have confirmed their pause");
    snapshot.phase = phase;
    snapshot.sinceNanos = turn.nanos();
    snapshot.awaited.clear();
    snapshot.awaited.addAll(nodes);
    due(snapshot.number, turn);
  }

  /// Sends the message of the phase, or ends the snapshot if the phase has lasted too long.
  public void due(long number, SnapshotTurn turn) {
    Owned snapshot = snapshots.get(number);
    if (snapshot == null || turn.nanos() - snapshot.sinceNanos >= snapshot.phase.limit.toNanos()) {
      close(number, turn);
      return;
    }
    for (NodeId node : snapshot.awaited) {
      turn.send(
          directory.peer(node),
          snapshot.phase == Phase.PAUSING
              ? new Pause(number, snapshot.plan.epoch)
              : new Keep(number, snapshot.plan.holders.get(node).part()));
    }
    turn.wake(new SnapshotAlarm.OwnerDue(number), snapshot.phase.period);
  }

  /// Makes a paused node a holder, or lets it go on if its part is not needed.
  public void paused(Peer from, Paused answer, SnapshotTurn turn) {
    Owned snapshot = snapshots.get(answer.number());
    if (takeAwaited(snapshot, Phase.PAUSING, from.id())) {
      Paused earlier = snapshot.plan.holders.put(from.id(), answer);
      Check.that(earlier == null, "the part of a holder is never replaced");
      advance(snapshot, turn);
    } else if (snapshot == null || !answer.equals(snapshot.plan.holders.get(from.id()))) {
      turn.send(from, new Drop(answer.number(), answer.part()));
    }
  }

  /// Handles a node that cannot pause, or has lost its part.
  public void gone(NodeId from, long number, SnapshotTurn turn) {
    Owned snapshot = snapshots.get(number);
    if (takeAwaited(snapshot, Phase.PAUSING, from)) {
      advance(snapshot, turn);
    } else if (snapshot != null && snapshot.plan.holders.containsKey(from)) {
      close(number, turn);
    }
  }

  private void advance(Owned snapshot, SnapshotTurn turn) {
    if (snapshot.plan.isCompleteWith(List.of())) {
      enter(Phase.CONFIRMING, snapshot, snapshot.plan.holders.keySet(), turn);
    } else if (snapshot.awaited.isEmpty()) {
      close(snapshot.number, turn);
    }
  }

  /// Answers the client when the last holder has confirmed its pause.
  public void kept(NodeId from, long number, SnapshotTurn turn) {
    Owned snapshot = snapshots.get(number);
    if (takeAwaited(snapshot, Phase.CONFIRMING, from) && snapshot.awaited.isEmpty()) {
      enter(Phase.OPEN, snapshot, snapshot.plan.holders.keySet(), turn);
      var id = new SnapshotId(self, number);
      turn.reply(snapshot.requestNumber, new Outcome.SnapshotTaken(id, snapshot.plan.wallMillis()));
    }
  }

  /// Takes the checksums of a holder's part.
  public void noted(NodeId from, Checksums checksums) {
    Owned snapshot = snapshots.get(checksums.number());
    if (snapshot != null) {
      snapshot.plan.note(new SnapshotPart(from, checksums.part()), checksums.hashes());
    }
  }

  private static boolean takeAwaited(Owned snapshot, Phase phase, NodeId node) {
    return snapshot != null && snapshot.phase == phase && snapshot.awaited.remove(node);
  }

  /// Tells a reader the parts of a partition. This keeps the snapshot alive.
  public void locate(Peer reader, Locate question, SnapshotTurn turn) {
    Owned snapshot = snapshots.get(question.snapshot());
    if (snapshot == null
        || snapshot.phase != Phase.OPEN
        || question.partition() >= snapshot.plan.sets.size()) {
      turn.send(reader, new Gone(question.number()));
      return;
    }
    snapshot.sinceNanos = turn.nanos();
    List<SnapshotPart> parts = snapshot.plan.partsOf(question.partition(), self);
    boolean areEqual = snapshot.plan.areEqual(parts, question.partition());
    turn.send(reader, new Located(question.number(), snapshot.plan.wallMillis(), parts, areEqual));
  }

  /// Ends a snapshot in any phase, if there is one with this number.
  public void close(long number, SnapshotTurn turn) {
    Owned snapshot = snapshots.remove(number);
    if (snapshot == null) {
      return;
    }
    turn.cancel(new SnapshotAlarm.OwnerDue(number));
    snapshot.plan.holders.forEach(
        (node, answer) -> turn.send(directory.peer(node), new Drop(number, answer.part())));
    if (snapshot.phase != Phase.OPEN) {
      turn.reply(snapshot.requestNumber, new Outcome.NoSnapshot());
    }
  }
}
