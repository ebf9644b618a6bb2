package io.trefoil.service;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.smallrye.mutiny.Uni;
import io.trefoil.service.problem.ProblemException;
import io.vertx.core.Vertx;
import java.util.LinkedHashMap;
import java.util.OptionalInt;
import java.util.SequencedMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongFunction;

/// Limits how many operations each [client][Caller#client] may begin per second. Thread-safe.
///
/// Each operation moves its client's due time forward by one interval (the generic cell rate
/// algorithm, which behaves like a token bucket). A client may be 100 ms ahead of its rate. Beyond
/// that its request is delayed, and a request that would be delayed by more than a second is
/// refused.
final class RateLimit {

  private static final long NANOS_PER_MILLI = 1_000_000;

  /// How far a client may be ahead of its rate without waiting. This allows a burst after a pause.
  private static final long BURST_NANOS = 100 * NANOS_PER_MILLI;

  /// A request is refused if it would be delayed for longer than this.
  private static final long MAX_DELAY_MILLIS = 1_000;

  /// The number of clients whose state is kept. Beyond it, the least recently used client is
  /// forgotten, and counts as new when it returns.
  static final int MAX_CLIENTS = 10_000;

  private final Vertx vertx;

  /// The interval between two operations of one client; 0 without a limit.
  private final long nanosPerOperation;

  private final Refusals refusals;
  private final String description;

  /// For each client, the time on [System#nanoTime] at which the rate will have paid for all its
  /// operations so far. The least recently used client is first.
  @GuardedBy("this")
  private final SequencedMap<String, Long> dueNanos = new LinkedHashMap<>(16, 0.75f, true);

  /// @param perSecond the operations per second of one client; empty for no limit
  /// @param name the name of the limit in the log and in metrics
  /// @param description describes the limit in the error message for a refused client
  RateLimit(Vertx vertx, OptionalInt perSecond, String name, String description) {
    this.vertx = vertx;
    this.nanosPerOperation = perSecond.isPresent() ? 1_000_000_000 / perSecond.getAsInt() : 0;
    this.refusals = new Refusals(name);
    this.description = description;
  }

  /// Calls `then` as soon as the client's rate allows one more operation. All operations of the
  /// request are counted, but only later requests wait for them. Otherwise a batch with more
  /// operations than one second allows could never begin.
  ///
  /// If the delay would exceed [#MAX_DELAY_MILLIS], the result fails with an `overloaded`
  /// [ProblemException]. That refusal is itself delayed by a random 0.5 to 1.5 s. Otherwise all
  /// connections of the client would retry immediately, and all at the same moment.
  ///
  /// @param then receives the delay in milliseconds
  <T> Uni<T> await(String client, int operations, LongFunction<Uni<T>> then) {
    return await(client, operations, Long.MAX_VALUE, then);
  }

  private <T> Uni<T> await(
      String client, int operations, long maxMillis, LongFunction<Uni<T>> then) {
    long most = Math.min(maxMillis, MAX_DELAY_MILLIS);
    long wait = nanosPerOperation == 0 ? 0 : reserve(client, operations, System.nanoTime(), most);
    if (wait <= most) {
      return wait == 0 ? then.apply(0) : after(wait).chain(() -> then.apply(wait));
    }
    long pause = MAX_DELAY_MILLIS / 2 + ThreadLocalRandom.current().nextLong(MAX_DELAY_MILLIS);
    return after(Math.min(pause, maxMillis)).replaceWith(refuse(client));
  }

  /// The same for a caller. A [part of a long request][Caller#inParts] waits however long it takes,
  /// and `then` receives 0, so that the delay does not use up the part's timeout. A request must
  /// keep no more than one [#burst] of parts waiting.
  <T> Uni<T> await(Caller caller, int operations, LongFunction<Uni<T>> then) {
    return await(caller, operations, Long.MAX_VALUE, then);
  }

  /// The same, but neither the request nor its refusal is delayed by more than `maxMillis`.
  <T> Uni<T> await(Caller caller, int operations, long maxMillis, LongFunction<Uni<T>> then) {
    if (!caller.isInParts || nanosPerOperation == 0) {
      return await(caller.client(), operations, maxMillis, then);
    }
    long wait = reserve(caller.client(), operations, System.nanoTime(), Long.MAX_VALUE);
    return wait == 0 ? then.apply(0) : after(wait).chain(() -> then.apply(0));
  }

  /// Counts a refusal, and returns its failure.
  <T> Uni<T> refuse(String client) {
    refusals.count(client);
    return Uni.createFrom()
        .failure(
            ProblemException.overloaded(
                "This client asks too fast (%s). Nothing was done.".formatted(description)));
  }

  /// Returns how many milliseconds the client must wait, and counts the operations against its
  /// rate. If the wait exceeds [#MAX_DELAY_MILLIS], they are not counted, because the request will
  /// be refused.
  long reserve(String client, int operations, long nowNanos) {
    return reserve(client, operations, nowNanos, MAX_DELAY_MILLIS);
  }

  private synchronized long reserve(String client, int operations, long nowNanos, long maxMillis) {
    long wait = Math.max(0, aheadNanos(client, nowNanos) - BURST_NANOS) / NANOS_PER_MILLI;
    if (wait <= maxMillis) {
      count(client, operations, nowNanos);
    }
    return wait;
  }

  /// Counts operations against the client's rate without delaying them. Its later requests wait
  /// instead.
  synchronized void count(String client, int operations, long nowNanos) {
    dueNanos.put(client, nowNanos + aheadNanos(client, nowNanos) + operations * nanosPerOperation);
    if (dueNanos.size() > MAX_CLIENTS) {
      dueNanos.pollFirstEntry();
    }
  }

  /// The number of operations that the rate allows in one burst; [Integer#MAX_VALUE] without a
  /// limit. A running request, such as a listing with values, may add this many without waiting
  /// again.
  int burst() {
    return nanosPerOperation == 0
        ? Integer.MAX_VALUE
        : (int) Math.max(1, BURST_NANOS / nanosPerOperation);
  }

  @GuardedBy("this")
  private long aheadNanos(String client, long nowNanos) {
    return Math.max(0, dueNanos.getOrDefault(client, nowNanos) - nowNanos);
  }

  private Uni<Long> after(long millis) {
    return Uni.createFrom()
        .emitter(
            due -> {
              long timer = vertx.setTimer(millis, due::complete);
              due.onTermination(() -> vertx.cancelTimer(timer));
            });
  }
}
