package io.trefoil.api.kv;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;

/// Limits how many operations each client may begin per second, by telling it how long to wait: the
/// generic cell rate algorithm. Thread-safe.
final class ClientRates {

  /// A client that was idle may begin the operations of this time at once.
  static final Duration BURST = Duration.ofMillis(100);

  /// More are not remembered. The one that asked longest ago then counts as idle.
  static final int MOST_CLIENTS = 10_000;

  private final long nanosPerOperation;

  /// When the next operation of each client is due, in the order of their last requests.
  private final LinkedHashMap<String, Long> dueNanos = new LinkedHashMap<>();

  ClientRates(int perSecond) {
    nanosPerOperation = Duration.ofSeconds(1).toNanos() / perSecond;
  }

  /// Counts an operation, unless it would wait too long.
  ///
  /// @param nanos the time on the monotonic clock
  /// @return how long it must wait; empty if that is more than its patience
  synchronized Optional<Duration> reserve(String client, Duration patience, long nanos) {
    Duration wait = Duration.ofNanos(Math.max(0, ahead(client, nanos) - BURST.toNanos()));
    if (wait.compareTo(patience) > 0) {
      return Optional.empty();
    }
    count(client, 1, nanos);
    return Optional.of(wait);
  }

  /// Counts operations that do not wait. They delay the client's later ones.
  synchronized void count(String client, int operations, long nanos) {
    dueNanos.putLast(client, nanos + ahead(client, nanos) + operations * nanosPerOperation);
    if (dueNanos.size() > MOST_CLIENTS) {
      dueNanos.pollFirstEntry();
    }
  }

  private long ahead(String client, long nanos) {
    return Math.max(0, dueNanos.getOrDefault(client, nanos) - nanos);
  }
}
