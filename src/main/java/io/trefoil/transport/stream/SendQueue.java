package io.trefoil.transport.stream;

import io.trefoil.core.memory.Allowance;
import io.trefoil.transport.message.OutgoingMessage;
import io.trefoil.transport.message.PacketBatch;
import java.util.ArrayDeque;

/// Messages that wait for one stream, in their order. The queue is limited in bytes, and shares a
/// budget with those of other streams.
final class SendQueue {

  /// The size of the queue. A single message may be larger.
  static final int QUEUE_BYTES = 16 << 20;

  /// Messages share a packet up to this size.
  private static final int BATCH_BYTES = 64 << 10;

  private final Allowance budget;
  private final ArrayDeque<OutgoingMessage> messages = new ArrayDeque<>();
  private long bytes;

  SendQueue(Allowance budget) {
    this.budget = budget;
  }

  /// Adds a message.
  ///
  /// @return false if there is no room for it
  boolean offer(OutgoingMessage message) {
    if (bytes > 0 && bytes + message.bytes() > QUEUE_BYTES || !budget.tryTake(message.bytes())) {
      return false;
    }
    messages.add(message);
    bytes += message.bytes();
    return true;
  }

  boolean isEmpty() {
    return messages.isEmpty();
  }

  /// Removes the messages of the next packet. They count for the budget until [#written].
  PacketBatch nextBatch() {
    var batch = new PacketBatch(messages.remove());
    while (!messages.isEmpty()
        && batch.isFor(messages.peek())
        && batch.bytes() + messages.peek().bytes() <= BATCH_BYTES) {
      batch.add(messages.remove());
    }
    bytes -= batch.bytes();
    return batch;
  }

  /// The socket has taken a packet, or has failed.
  void written(PacketBatch batch) {
    budget.giveBack(batch.bytes());
  }

  /// Drops all messages.
  ///
  /// @return how many they were
  int clear() {
    int count = messages.size();
    messages.clear();
    budget.giveBack(bytes);
    bytes = 0;
    return count;
  }
}
