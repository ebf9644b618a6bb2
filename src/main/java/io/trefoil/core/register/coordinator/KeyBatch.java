package io.trefoil.core.register.coordinator;

import io.trefoil.core.machine.Now;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.operation.Request;
import io.trefoil.core.register.protocol.RegisterMessage.Submit;
import io.trefoil.core.register.quorum.RoundTrip;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/// Operations on one key that go to a proposer together, and how far they have come.
final class KeyBatch {

  /// A batch ends with so many changes, or before so many bytes. Each change needs room in a
  /// receipt.
  private static final int MAX_CHANGES = 512;

  private static final int MAX_BYTES = 256 << 10;

  final long number;
  final RoundTrip.Topic topic;
  final Now made;
  final List<OpenOperation> operations = new ArrayList<>(2);
  final List<OpenOperation> changes = new ArrayList<>(2);

  /// The operations that came later. The key's next batch takes them.
  final ArrayDeque<OpenOperation> waiting;

  /// The proposers that were asked; the last is the present one.
  final List<NodeId> proposers = new ArrayList<>(1);

  /// About how many bytes travel, in both directions.
  int bytes;

  /// How often it was sent to the present proposer, and when last.
  int sendings;

  /// Whether that proposer has said since then that it works on it.
  boolean isDelayed;

  long sentNanos;
  long repeatNanos;
  long alarmNanos;

  private long untilMillis;

  /// Takes the first of the waiting operations, at least one.
  ///
  /// @param wallMillis from when the time of its receipt is counted
  KeyBatch(long number, ArrayDeque<OpenOperation> waiting, long wallMillis, Now now) {
    this.number = number;
    this.waiting = waiting;
    this.topic = waiting.element().topic;
    this.made = now;
    do {
      OpenOperation next = waiting.remove();
      operations.add(next);
      if (next.isChange()) {
        changes.add(next);
        bytes += next.request.bytes();
        untilMillis =
            Math.clamp(wallMillis + next.leftMillis(now), untilMillis, HybridTimestamp.LAST_MILLIS);
      }
    } while (!waiting.isEmpty()
        && changes.size() < MAX_CHANGES
        && bytes + waiting.element().request.bytes() <= MAX_BYTES);
  }

  /// The batch as it is sent now. It ends before the first change whose client has an answer.
  Submit message(long wallMillis, Now now) {
    List<Request> open = new ArrayList<>(changes.size());
    for (OpenOperation change : changes) {
      if (change.isAnswered()) {
        break;
      }
      open.add(change.request.within(change.leftMillis(now)));
    }
    long leftMillis = 0;
    for (OpenOperation operation : operations) {
      leftMillis = Math.max(leftMillis, operation.leftMillis(now));
    }
    boolean hasReads = operations.size() > changes.size();
    return new Submit(topic.key(), number, wallMillis, leftMillis, untilMillis, open, hasReads);
  }

  /// The earliest time at which it is repeated, or a client's time is over.
  long dueNanos() {
    return Math.min(repeatNanos, Math.min(firstDeadline(operations), firstDeadline(waiting)));
  }

  private static long firstDeadline(Collection<OpenOperation> some) {
    long first = Long.MAX_VALUE;
    for (OpenOperation operation : some) {
      first = operation.isAnswered() ? first : Math.min(first, operation.deadline().nanos());
    }
    return first;
  }

  /// Leaves the operations from this place on to the next batch. None of them was applied.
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
