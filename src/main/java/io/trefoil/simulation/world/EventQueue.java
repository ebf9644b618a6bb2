package io.trefoil.simulation.world;

import java.util.PriorityQueue;

/// The events to come, ordered by time; events at the same time keep the order in which they were
/// added.
final class EventQueue {

  private record Due(long at, long order, ScheduledEvent event) implements Comparable<Due> {
    @Override
    public int compareTo(Due other) {
      return at == other.at ? Long.compare(order, other.order) : Long.compare(at, other.at);
    }
  }

  private final PriorityQueue<Due> events = new PriorityQueue<>();
  private long added;

  boolean isEmpty() {
    return events.isEmpty();
  }

  /// The time of the next event; there must be one.
  long nextAt() {
    return events.element().at();
  }

  void add(long at, ScheduledEvent event) {
    events.add(new Due(at, added++, event));
  }

  /// Removes the next event; there must be one.
  ScheduledEvent poll() {
    return events.remove().event();
  }
}
