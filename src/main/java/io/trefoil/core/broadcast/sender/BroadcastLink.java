package io.trefoil.core.broadcast.sender;

import io.trefoil.core.broadcast.protocol.BroadcastAlarm;
import io.trefoil.core.broadcast.protocol.BroadcastMessage;
import io.trefoil.core.broadcast.protocol.BroadcastTurn;
import io.trefoil.core.machine.Backoff;
import io.trefoil.core.machine.Command;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Value;
import io.trefoil.core.register.protocol.ClusterDirectory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/// The requests that one node has not answered. One batch of them is under way at a time, which
/// keeps them in order (stop and wait).
///
/// While the node answers, broadcasts wait for it, and that limits the queue. If it is silent, they
/// no longer wait, and the oldest requests are dropped when the queue is too long or too old.
/// [BroadcastMessage#GAP] takes their place, and is never dropped.
final class BroadcastLink {

  private static final int BATCH_BYTES = 64 << 10;
  private static final int BACKLOG_BYTES = 4 << 20;

  /// A node counts as silent when a batch has been unanswered for this long.
  private static final long SILENCE_NANOS = 1_000_000_000;

  private static final Backoff BACKOFF = new Backoff(100_000_000, SILENCE_NANOS / 3);

  /// A node that is cut off for longer has closed the connections of its subscribers.
  private static final long BACKLOG_NANOS = 30_000_000_000L;

  private final NodeId receiver;
  private final long run;
  private final ClusterDirectory directory;
  private final Deque<OpenBroadcast> queue = new ArrayDeque<>();
  private final List<OpenBroadcast> batch = new ArrayList<>();
  private long queuedBytes;
  private long sentNanos;
  private boolean isSilent;

  /// The number of the last request that was dropped; 0 if the gap has been sent since.
  private long dropped;

  BroadcastLink(NodeId receiver, long run, ClusterDirectory directory) {
    this.receiver = receiver;
    this.run = run;
    this.directory = directory;
  }

  boolean isIdle() {
    return batch.isEmpty();
  }

  void add(OpenBroadcast broadcast, BroadcastTurn turn) {
    queue.add(broadcast);
    queuedBytes += broadcast.bytes();
    if (isIdle()) {
      sendNext(turn);
    }
    if (isSilent) {
      broadcast.stopWaitingFor(receiver, turn);
      trim(turn);
    }
  }

  void answered(BroadcastMessage.Answers answers, BroadcastTurn turn) {
    if (!isIdle()
        && answers.run() == run
        && answers.batch() == batchNumber()
        && answers.items().size() == batch.size()) {
      for (int i = 0; i < batch.size(); i++) {
        batch.get(i).answered(receiver, answers.items().get(i), turn);
      }
      isSilent = false;
      sendNext(turn);
    }
  }

  /// @param lateNanos how long this node itself has stood still, which is not the receiver's fault
  void due(long lateNanos, BroadcastTurn turn) {
    sentNanos += lateNanos;
    if (!isSilent
        && (turn.nanos() - sentNanos >= SILENCE_NANOS || !directory.isReachable(receiver))) {
      isSilent = true;
      batch.forEach(each -> each.stopWaitingFor(receiver, turn));
      queue.forEach(each -> each.stopWaitingFor(receiver, turn));
    }
    if (isSilent && isOld(batch.getFirst(), turn) && !isGapUnderWay()) {
      dropped = Math.max(dropped, batch.getLast().command.number());
      trim(turn);
      sendNext(turn);
    } else {
      if (isSilent) {
        trim(turn);
      }
      send(turn);
    }
  }

  private void trim(BroadcastTurn turn) {
    while (!queue.isEmpty() && (queuedBytes > BACKLOG_BYTES || isOld(queue.getFirst(), turn))) {
      dropped = queue.element().command.number();
      queuedBytes -= queue.remove().bytes();
    }
  }

  private static boolean isOld(OpenBroadcast broadcast, BroadcastTurn turn) {
    return turn.nanos() - broadcast.beganNanos > BACKLOG_NANOS;
  }

  private void sendNext(BroadcastTurn turn) {
    batch.clear();
    long before = queuedBytes;
    if (dropped != 0) { // The gap travels alone, so that it also passes a path for small packets.
      batch.add(
          new OpenBroadcast(
              new Command.Broadcast(dropped, BroadcastMessage.GAP),
              List.of(),
              List.of(),
              turn.nanos()));
      dropped = 0;
      // Its subscribers are disconnected, and new ones must not get what was published before.
      queue.clear();
      queuedBytes = 0;
    }
    while (!isGapUnderWay()
        && !queue.isEmpty()
        && batch.size() < BroadcastMessage.MAX_ITEMS
        && before - queuedBytes < BATCH_BYTES) {
      batch.add(queue.remove());
      queuedBytes -= batch.getLast().bytes();
    }
    sentNanos = turn.nanos();
    if (isIdle()) {
      turn.cancel(new BroadcastAlarm(receiver));
    } else {
      send(turn);
    }
  }

  private void send(BroadcastTurn turn) {
    List<Value> requests = batch.stream().map(each -> each.command.request()).toList();
    turn.send(
        directory.peer(receiver), new BroadcastMessage.Requests(run, batchNumber(), requests));
    long wait = BACKOFF.afterNanos(turn.nanos() - sentNanos);
    turn.wakeAt(new BroadcastAlarm(receiver), turn.nanos() + wait);
  }

  private long batchNumber() {
    return batch.getFirst().command.number();
  }

  boolean isSilent() {
    return isSilent;
  }

  boolean isGapUnderWay() {
    return !isIdle() && batch.getFirst().command.request().equals(BroadcastMessage.GAP);
  }
}
