package io.trefoil.core.register.coordinator;

import io.trefoil.core.machine.Now;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Check;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.Lane;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.operation.Request;
import io.trefoil.core.register.protocol.RegisterMessage.Applied;
import io.trefoil.core.register.protocol.RegisterMessage.Submit;
import io.trefoil.core.register.quorum.RoundTrip;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// The operations on one key that go to a proposer together, and the state of the attempts to
/// deliver them. [Batcher] drives it. Times in nanoseconds are on the monotonic clock.
final class KeyBatch {

  /// The number of changes is limited because each result takes room in the batch's receipt.
  private static final int MAX_CHANGES = 512;

  /// The limit on the size of the requests in a batch. The first operation is taken even if it is
  /// larger.
  private static final int MAX_BYTES = 256 << 10;

  final long number;
  final Lane lane;
  final RoundTrip.Topic topic;

  /// When the batch was created.
  final Now made;

  /// The reads and changes of the batch, in the order of their arrival.
  final List<OpenOperation> operations = new ArrayList<>(2);

  /// The changes among [#operations]. The proposer's results are in the same order.
  final List<OpenOperation> changes = new ArrayList<>(2);

  /// The operations on the same key that wait for a later batch.
  final ArrayDeque<OpenOperation> waiting;

  /// The proposers that have been tried. The last one is the current proposer.
  final List<NodeId> proposers = new ArrayList<>(1);

  /// The estimated size of the requests and the answer. A larger batch gets more time before it is
  /// sent again.
  int bytes;

  /// How often the batch has been sent to the current proposer.
  int sendings;

  /// Whether the current proposer has reported, since the batch was last sent, that it is working
  /// on the batch.
  boolean isDelayed;

  /// The latest answer that a proposer has sent before its round was chosen.
  Optional<Applied> earlyAnswer = Optional.empty();

  /// The latest ballot of another node for which this node's replica has voted.
  Ballot ownVote = Ballot.ZERO;

  /// When the batch was last sent.
  long sentNanos;

  /// When the batch is sent again if it has no answer by then.
  long repeatNanos;

  /// When the [Withdrawal] of a change is due; [Long#MAX_VALUE] if none is ahead.
  long withdrawalNanos = Long.MAX_VALUE;

  /// The time for which the batch's alarm is set.
  long alarmNanos;

  /// Until when the receipt is needed: the latest deadline of the changes, in milliseconds since
  /// 1970; 0 if there are only reads. It is the same in every retry.
  private long untilMillis;

  /// Moves as many operations as fit, and at least one, from the front of `waiting` into a new
  /// batch.
  ///
  /// @param wallMillis the cluster time from which the lifetime of the receipt is counted, in
  ///   milliseconds since 1970
  KeyBatch(long number, ArrayDeque<OpenOperation> waiting, long wallMillis, Now now) {
    this.number = number;
    this.waiting = waiting;
    this.topic = waiting.element().topic;
    this.lane = waiting.element().lane();
    this.made = now;
    do {
      OpenOperation next = waiting.remove();
      operations.add(next);
      if (next.isChange()) {
        Check.that(!next.mayBeApplied, "a change that may be applied gets no second batch");
        changes.add(next);
        bytes += next.request.bytes();
        next.withdrawal.ifPresent(due -> withdrawalNanos = due.nanos());
        untilMillis =
            Math.clamp(wallMillis + next.leftMillis(now), untilMillis, HybridTimestamp.LAST_MILLIS);
      }
    } while (!waiting.isEmpty()
        && changes.size() < MAX_CHANGES
        && bytes + waiting.element().request.bytes() <= MAX_BYTES);
  }

  /// The message for sending the batch now, with the time that each change has left.
  ///
  /// A change that has timed out must not be sent any more. It cannot simply be skipped either,
  /// because results are matched to changes by position. So the message ends before the first such
  /// change.
  Submit message(long wallMillis, Now now) {
    List<Request> open = new ArrayList<>(changes.size());
    for (OpenOperation change : changes) {
      if (change.isAnswered()) {
        break;
      }
      open.add(change.requestAt(now));
    }
    long leftMillis = 0;
    boolean hasReads = false;
    for (OpenOperation operation : operations) {
      leftMillis =
          Math.max(
              leftMillis,
              operation.withdrawal.isEmpty()
                  ? operation.leftMillis(now)
                  : operation.requestAt(now).timeoutMillis());
      hasReads |= operation.needsRecord();
    }
    return new Submit(
        topic.key(), number, wallMillis, leftMillis, untilMillis, open, hasReads, lane);
  }

  /// When the alarm must fire next: at the next retry or withdrawal, or at the first deadline of an
  /// unanswered operation, including those that wait for a later batch.
  long dueNanos() {
    return Math.min(
        Math.min(repeatNanos, withdrawalNanos),
        Math.min(firstDeadline(operations), firstDeadline(waiting)));
  }

  private static long firstDeadline(Collection<OpenOperation> some) {
    long first = Long.MAX_VALUE;
    for (OpenOperation operation : some) {
      first = operation.isAnswered() ? first : Math.min(first, operation.deadline().nanos());
    }
    return first;
  }

  /// Moves the unanswered operations from index `from` on to the front of [#waiting], keeping their
  /// order. The caller must be certain that this batch has not applied them and never will.
  void giveBack(int from) {
    for (int place = operations.size() - 1; place >= from; place--) {
      OpenOperation operation = operations.get(place);
      if (!operation.isAnswered()) {
        operation.mayBeApplied = false;
        waiting.addFirst(operation);
      }
    }
  }
}
