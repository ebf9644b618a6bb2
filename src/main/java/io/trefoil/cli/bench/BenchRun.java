package io.trefoil.cli.bench;

import io.trefoil.cli.bench.BenchPlan.Load;
import io.trefoil.core.model.Key;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.HdrHistogram.Histogram;

/// Runs a benchmark. All clients share one event loop, to use little CPU time if the nodes are on
/// the same machine.
public final class BenchRun {

  private static final long MAX_MICROS = TimeUnit.MINUTES.toMicros(1);

  private final BenchPlan plan;
  private final LongSupplier clock;
  private final Vertx vertx;
  private final TrefoilClient store;
  private final Buffer value;
  private final Random random = new Random(1);
  private final Histogram reads = new Histogram(MAX_MICROS, 3);
  private final Histogram writes = new Histogram(MAX_MICROS, 3);
  private final CompletableFuture<BenchResult> ended = new CompletableFuture<>();
  private long startNanos;
  private long measureFromNanos;
  private long endNanos;
  private long failures;
  private Optional<String> firstFailure = Optional.empty();
  private long sent;
  private int open;

  private BenchRun(BenchPlan plan, LongSupplier clock, Vertx vertx) {
    this.plan = plan;
    this.clock = clock;
    this.vertx = vertx;
    this.value = Buffer.buffer(new byte[plan.valueBytes()]);
    this.store = new TrefoilClient(plan, vertx);
  }

  /// Runs a benchmark and returns its result.
  public static BenchResult of(BenchPlan plan) {
    return of(plan, System::nanoTime);
  }

  /// The same with another clock, which gives nanoseconds.
  static BenchResult of(BenchPlan plan, LongSupplier clock) {
    Vertx vertx = Vertx.vertx();
    try {
      BenchRun run = new BenchRun(plan, clock, vertx);
      vertx.getOrCreateContext().runOnContext(_ -> run.start());
      return run.ended.join();
    } finally {
      vertx.close().toCompletionStage().toCompletableFuture().join();
    }
  }

  private void start() {
    startNanos = clock.getAsLong();
    switch (plan.load()) {
      case Load.Closed(int clients, Duration warmUp, Duration duration) -> {
        limit(warmUp, duration);
        startClients(clients);
      }
      case Load.Open load -> {
        limit(load.warmUp(), load.duration());
        vertx.setPeriodic(1, timer -> sendDue(timer, load));
      }
      case Load.Fill(int clients) -> {
        measureFromNanos = startNanos;
        endNanos = Long.MAX_VALUE;
        startClients(clients);
      }
    }
  }

  private void limit(Duration warmUp, Duration duration) {
    measureFromNanos = startNanos + warmUp.toNanos();
    endNanos = measureFromNanos + duration.toNanos();
  }

  private void startClients(int clients) {
    for (int client = 0; client < clients; client++) {
      URI endpoint = plan.endpoints().get(client % plan.endpoints().size());
      open++;
      next(endpoint);
    }
  }

  private void next(URI endpoint) {
    if (isOver()) {
      open--;
      endIfAnswered();
    } else {
      send(endpoint, clock.getAsLong()).onComplete(_ -> next(endpoint));
    }
  }

  /// Whether the time is over, and all is sent. At a fixed rate, a request that was due before the
  /// end is also sent after it. Otherwise a stall at the end would not show in the result.
  private boolean isOver() {
    return switch (plan.load()) {
      case Load.Closed _ -> sent > 0 && clock.getAsLong() >= endNanos;
      case Load.Open load -> Math.min(clock.getAsLong(), nextDueNanos(load)) >= endNanos;
      case Load.Fill _ -> sent == plan.keys();
    };
  }

  private long nextDueNanos(Load.Open load) {
    return startNanos + (long) (sent * 1e9 / load.perSecond());
  }

  /// Sends what is due at a fixed rate.
  private void sendDue(long timer, Load.Open load) {
    long now = Math.min(clock.getAsLong(), endNanos);
    while (nextDueNanos(load) < now) {
      URI endpoint = plan.endpoints().get((int) (sent % plan.endpoints().size()));
      open++;
      send(endpoint, nextDueNanos(load))
          .onComplete(
              _ -> {
                open--;
                endIfAnswered();
              });
    }
    if (isOver()) {
      vertx.cancelTimer(timer);
      endIfAnswered();
    }
  }

  private void endIfAnswered() {
    if (open == 0 && isOver()) {
      long nanos = clock.getAsLong() - measureFromNanos;
      ended.complete(
          new BenchResult(plan.load().clients(), reads, writes, failures, firstFailure, nanos));
    }
  }

  /// Sends one request.
  ///
  /// @param dueNanos when it should have been sent
  /// @return when the answer is counted
  private Future<Void> send(URI endpoint, long dueNanos) {
    boolean fills = plan.load() instanceof Load.Fill;
    boolean read = !fills && random.nextInt(100) < plan.readPercent();
    Key key = new Key("bench/" + (fills ? sent : random.nextInt(plan.keys())));
    sent++;
    Future<Void> answer = read ? store.read(endpoint, key) : store.write(endpoint, key, value);
    return answer.andThen(result -> count(read, dueNanos, result)).otherwiseEmpty();
  }

  private void count(boolean read, long dueNanos, AsyncResult<Void> result) {
    if (dueNanos < measureFromNanos) {
      return;
    }
    if (result.succeeded()) {
      long micros = (clock.getAsLong() - dueNanos) / 1_000;
      (read ? reads : writes).recordValue(Math.min(MAX_MICROS, micros));
    } else {
      failures++;
      firstFailure = firstFailure.or(() -> Optional.ofNullable(result.cause().getMessage()));
    }
  }
}
