package io.trefoil.resp.channel;

import io.trefoil.redis.Bytes;
import io.trefoil.service.Budget;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/// A message on its way to the connections of one client. It counts once in that client's budget,
/// until the last of them has sent or dropped it. Thread-safe.
public final class HeldMessage {

  /// About the memory of one [Delivery] in its queues.
  private static final int DELIVERY_BYTES = 200;

  private final Bytes bytes;
  private final Budget.Hold hold;
  private final AtomicInteger unsent;

  private HeldMessage(Bytes bytes, Budget.Hold hold, int deliveries) {
    this.bytes = bytes;
    this.hold = hold;
    this.unsent = new AtomicInteger(deliveries);
  }

  /// Empty if the budget has no room.
  static Optional<HeldMessage> of(Bytes bytes, Budget.Hold hold, int deliveries) {
    return hold.count(bytes.length() + (long) DELIVERY_BYTES * deliveries)
        ? Optional.of(new HeldMessage(bytes, hold, deliveries))
        : Optional.empty();
  }

  /// The same array for all receivers.
  public byte[] bytes() {
    return bytes.array();
  }

  /// Call this once for each delivery.
  public void release() {
    if (unsent.decrementAndGet() == 0) {
      hold.close();
    }
  }
}
