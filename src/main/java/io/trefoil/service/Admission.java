package io.trefoil.service;

import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.UniEmitter;
import io.trefoil.service.problem.ProblemException;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongFunction;

/// Admission control: decides when the operations of a [client][Caller#client] may begin, so that
/// one busy client cannot slow down the others (decision 0058). Thread-safe.
///
/// A request passes two stages. The time that it waits in them counts against its timeout.
///
/// ## Rate ([#atRate])
///
/// If `trefoil.limits.operations-per-second` is set, each operation moves its client's due time
/// forward by one interval (the generic cell rate algorithm, which behaves like a token bucket). A
/// client may be 100 ms ahead of its rate. Beyond that its request is delayed, and a request that
/// would be delayed by more than a second is refused.
///
/// ## Slots ([#withSlot])
///
/// The node works on `trefoil.limits.operations-at-once` operations at a time. A request takes one
/// slot for each operation, and more for large values ([Demand#weight]). It may begin while any
/// slot is free, so the last request to begin can exceed the limit. When all slots are taken, each
/// client gets its own queue, and the queues are served round-robin. A client with thousands of
/// waiting requests therefore gets ahead of another client by only one request per round. A request
/// that gets no slot before its timeout is refused, and has done nothing.
///
/// Three exceptions keep the slots from delaying clients that cause no load:
/// - A client with no request under way skips the queue. Otherwise a client that sends one request
///   at a time would wait behind the busy clients for every request.
/// - A request that takes longer than [#MAX_SLOT_TIME] is *slow*: it is probably waiting for other
///   nodes, and not using this one. It keeps running, but gives up its slots.
/// - When a partition is down, its requests keep refilling the slots, and each holds them until it
///   is slow. So while many slow requests are under way, clients with few requests under way skip
///   the queue as well, and keys of healthy partitions stay fast
///   (`AdmissionTest.besideManySlowOperationsAClientWithFewNeedNotWait`).
///
/// No request skips the queue if its values are large, or once the slots in use have reached
/// [#EXCESS] times the limit.
///
/// If a client disconnects, its waiting requests are dropped. Requests that have begun keep their
/// slots, because the node still does their work.
final class Admission {

  /// The default number of slots per processor. In measurements under load, this limit cut the
  /// latency of a client with a single operation to a tenth, at the same total throughput.
  private static final int PER_PROCESSOR = 16;

  /// Requests may skip the queue only while the load is below this multiple of the limit.
  private static final int EXCESS = 8;

  /// A request counts as slow, and gives up its slots, after this time plus the transfer time of
  /// its values.
  static final Duration MAX_SLOT_TIME = Duration.ofMillis(250);

  private static final long CHECK_MILLIS = 50;
  private static final long NANOS_PER_MILLI = 1_000_000;

  /// How far a client may be ahead of its rate without waiting. This allows a burst after a pause.
  private static final long BURST_NANOS = 100 * NANOS_PER_MILLI;

  /// A request is refused if the rate limit would delay it for longer than this.
  private static final long MAX_DELAY_MILLIS = 1_000;

  /// The number of clients whose state is kept. Beyond it, the least recently used client is
  /// forgotten, and counts as new when it returns.
  static final int MAX_CLIENTS = 10_000;

  private final Vertx vertx;
  private final int limit;

  /// The interval between two operations of one client at the rate limit; 0 without a rate limit.
  private final long nanosPerOperation;

  private final Refusals tooFast;
  private final String rateText;
  private final Refusals tooMany = new Refusals("operations-at-once");

  /// By name, the least recently used first.
  private final SequencedMap<String, Client> clients = new LinkedHashMap<>(16, 0.75f, true);

  /// The requests that hold slots, oldest first. Slow requests are removed, although they still
  /// run.
  private final SequencedSet<Work> begun = new LinkedHashSet<>();

  /// The clients with waiting requests, in round-robin order: the first gets the next free slot.
  private final SequencedSet<Client> waiting = new LinkedHashSet<>();

  /// Whether a timer for the next [#check] is set.
  private boolean isCheckDue;

  /// The number of slots in use: the total weight of [#begun].
  private int underWay;

  /// The number of running requests of all clients, including the slow ones.
  private int requestsUnderWay;

  Admission(Vertx vertx, OptionalInt atOnce, OptionalInt perSecond) {
    this(vertx, atOnce, perSecond, "operations-per-second", "trefoil.limits.operations-per-second");
  }

  /// @param atOnce the number of slots; empty for [#PER_PROCESSOR] per processor
  /// @param perSecond the operations per second of one client; empty for no rate limit
  /// @param rateName the name of the rate limit in the log and in metrics
  /// @param rateText describes the rate limit in the error message for a refused client
  Admission(
      Vertx vertx, OptionalInt atOnce, OptionalInt perSecond, String rateName, String rateText) {
    this.tooFast = new Refusals(rateName);
    this.rateText = rateText;
    this.vertx = vertx;
    this.limit = atOnce.orElse(PER_PROCESSOR * Runtime.getRuntime().availableProcessors());
    this.nanosPerOperation = perSecond.isPresent() ? 1_000_000_000 / perSecond.getAsInt() : 0;
  }

  /// The queue, the rate and the typical read size of one client.
  static final class Client {
    private final String name;
    private final SequencedSet<Waiting> waiting = new LinkedHashSet<>();
    private int requestsUnderWay;

    /// The time on [System#nanoTime] at which the rate will have paid for all operations counted so
    /// far.
    private long dueNanos = System.nanoTime();

    private volatile int readBytes;

    private Client(String name) {
      this.name = name;
    }

    /// The expected size in bytes of the next value that the client reads: a moving average. A read
    /// needs its slots before the real size is known.
    int readBytes() {
      return readBytes;
    }

    /// Adds a read to the average. This is not atomic, because a lost update only makes the
    /// estimate a little older.
    void hasRead(int bytes) {
      readBytes += (bytes - readBytes) / 8;
    }
  }

  /// A request that has begun, with the slots that it took.
  private static final class Work {
    private final Client client;
    private final int weight;
    private final long countsUntilNanos;

    Work(Client client, Demand demand) {
      this.client = client;
      this.weight = demand.weight();
      this.countsUntilNanos =
          System.nanoTime() + MAX_SLOT_TIME.toNanos() + demand.transferMillis() * NANOS_PER_MILLI;
    }

    boolean isSlow(long nowNanos) {
      return nowNanos - countsUntilNanos > 0;
    }
  }

  /// A request in its client's queue.
  private final class Waiting {

    private final Demand demand;
    private final long endNanos;
    private final UniEmitter<? super Optional<Work>> slot;

    /// The event loop of the client's connection.
    private final Context context = vertx.getOrCreateContext();

    private volatile boolean isOver;

    /// @param endNanos the latest time to begin, on [System#nanoTime]
    /// @param slot receives the work when the request may begin, or an empty result if it has
    ///   waited too long
    Waiting(Demand demand, long endNanos, UniEmitter<? super Optional<Work>> slot) {
      this.demand = demand;
      this.endNanos = endNanos;
      this.slot = slot;
    }

    /// Passes the decision to the client's event loop. If the client has disconnected by the time
    /// it arrives, nobody will run the work, so its slots are released here.
    void tell(Optional<Work> work) {
      context.runOnContext(
          _ -> {
            if (isOver) {
              work.ifPresent(Admission.this::end);
            } else {
              slot.complete(work);
            }
          });
    }
  }

  synchronized Client client(String name) {
    Client client = clients.computeIfAbsent(name, Client::new);
    if (clients.size() > MAX_CLIENTS) {
      clients.pollFirstEntry();
    }
    return client;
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
  <T> Uni<T> atRate(Client client, int operations, LongFunction<Uni<T>> then) {
    long wait = nanosPerOperation == 0 ? 0 : reserve(client, operations, System.nanoTime());
    if (wait <= MAX_DELAY_MILLIS) {
      return wait == 0 ? then.apply(0) : after(wait).chain(() -> then.apply(wait));
    }
    tooFast.count(client.name);
    var refusal =
        ProblemException.overloaded(
            "This client asks too fast (%s). Nothing was done.".formatted(rateText));
    return after(MAX_DELAY_MILLIS / 2 + ThreadLocalRandom.current().nextLong(MAX_DELAY_MILLIS))
        .chain(() -> Uni.createFrom().failure(refusal));
  }

  /// Returns how many milliseconds the client must wait, and counts the operations against its
  /// rate. If the wait exceeds [#MAX_DELAY_MILLIS], they are not counted, because the request will
  /// be refused.
  synchronized long reserve(Client client, int operations, long nowNanos) {
    long wait = Math.max(0, client.dueNanos - nowNanos - BURST_NANOS) / NANOS_PER_MILLI;
    if (wait <= MAX_DELAY_MILLIS) {
      count(client, operations, nowNanos);
    }
    return wait;
  }

  /// Counts operations against the client's rate without delaying them. Its later requests wait
  /// instead.
  synchronized void count(Client client, int operations, long nowNanos) {
    client.dueNanos =
        nowNanos + Math.max(0, client.dueNanos - nowNanos) + operations * nanosPerOperation;
  }

  /// The number of operations that the rate allows in one burst; [Integer#MAX_VALUE] without a rate
  /// limit. A running request, such as a listing with values, may add this many without waiting
  /// again.
  int burst() {
    return nanosPerOperation == 0
        ? Integer.MAX_VALUE
        : (int) Math.max(1, BURST_NANOS / nanosPerOperation);
  }

  private Uni<Long> after(long millis) {
    return Uni.createFrom()
        .emitter(
            due -> {
              long timer = vertx.setTimer(millis, due::complete);
              due.onTermination(() -> vertx.cancelTimer(timer));
            });
  }

  /// Begins a request as soon as its client gets a slot.
  ///
  /// A request that begins just before its timeout cannot transfer its values in time. It would
  /// fail anyway, and delay the requests behind it. So it leaves the queue early, by the transfer
  /// time of its values, but at most by half of its remaining time.
  ///
  /// @param millis the remaining timeout of the request
  /// @param start begins the operations; it receives the milliseconds that are left
  /// @param tooLate the result if the request got no slot in time, and so has done nothing
  <T> Uni<T> withSlot(
      Client client, Demand demand, long millis, LongFunction<Uni<T>> start, T tooLate) {
    if (millis <= 0) {
      tooFast.count(client.name);
      return Uni.createFrom().item(tooLate);
    }
    Optional<Work> now = beginNow(client, demand);
    if (now.isPresent()) {
      return run(now.get(), start.apply(millis));
    }
    long end = System.nanoTime() + millis * NANOS_PER_MILLI;
    long latest = end - Math.min(demand.transferMillis(), millis / 2) * NANOS_PER_MILLI;
    return Uni.createFrom()
        .<Optional<Work>>emitter(slot -> await(client, new Waiting(demand, latest, slot)))
        .flatMap(
            work -> {
              long left = Math.max(1, (end - System.nanoTime()) / NANOS_PER_MILLI);
              return work.isPresent()
                  ? run(work.get(), start.apply(left))
                  : Uni.createFrom().item(tooLate);
            });
  }

  /// Runs the operations, and releases their slots when they end. They get a subscription of their
  /// own, which a disconnecting client does not cancel. Otherwise a client could exceed the limit
  /// by disconnecting, while the node still works on its requests.
  private <T> Uni<T> run(Work work, Uni<T> operations) {
    return Uni.createFrom()
        .emitter(
            client ->
                operations
                    .onTermination()
                    .invoke(() -> end(work))
                    .subscribe()
                    .with(client::complete, client::fail));
  }

  /// Begins a request if a slot is free and nobody waits, or if its client may skip the queue. A
  /// client may do so if it has few requests under way: at most half the number of slow requests on
  /// the node, capped at the limit. Without slow requests, that means none.
  private synchronized Optional<Work> beginNow(Client client, Demand demand) {
    forgetSlow();
    boolean hasRoom = waiting.isEmpty() && underWay < limit;
    int few = Math.min(limit, (requestsUnderWay - begun.size()) / 2);
    boolean hasFew = client.requestsUnderWay <= few && underWay < EXCESS * limit;
    return hasRoom || hasFew && !demand.isLarge()
        ? Optional.of(begin(client, demand))
        : Optional.empty();
  }

  private Work begin(Client client, Demand demand) {
    var work = new Work(client, demand);
    begun.add(work);
    client.requestsUnderWay++;
    requestsUnderWay++;
    underWay += work.weight;
    return work;
  }

  private synchronized void await(Client client, Waiting next) {
    client.waiting.add(next);
    waiting.add(client);
    next.slot.onTermination(() -> remove(client, next));
    beginNext();
    checkSoon();
  }

  private synchronized void remove(Client client, Waiting gone) {
    gone.isOver = true;
    if (client.waiting.remove(gone) && client.waiting.isEmpty()) {
      waiting.remove(client);
    }
  }

  private synchronized void end(Work work) {
    work.client.requestsUnderWay--;
    requestsUnderWay--;
    forget(work);
    beginNext();
  }

  private void forget(Work work) {
    if (begun.remove(work)) {
      underWay -= work.weight;
    }
  }

  /// Gives the free slots to the waiting clients, one request per client and round.
  private void beginNext() {
    while (underWay < limit && !waiting.isEmpty()) {
      Client client = waiting.removeFirst();
      Waiting next = client.waiting.removeFirst();
      if (!client.waiting.isEmpty()) {
        waiting.add(client);
      }
      next.tell(Optional.of(begin(client, next.demand)));
    }
  }

  /// Takes the slots from slow requests while none is free. Every request passes here, so this
  /// stops at the first request that is not slow. [#check] finds slow requests behind that one.
  private void forgetSlow() {
    while (underWay >= limit && begun.getFirst().isSlow(System.nanoTime())) {
      forget(begun.getFirst());
    }
  }

  private void checkSoon() {
    if (!isCheckDue && !waiting.isEmpty()) {
      isCheckDue = true;
      vertx.setTimer(CHECK_MILLIS, _ -> check());
    }
  }

  /// Runs every [#CHECK_MILLIS] while requests wait. Answers those that have waited too long, and
  /// passes on the slots of slow requests. One timer for all requests is cheaper than one for each.
  private synchronized void check() {
    isCheckDue = false;
    long now = System.nanoTime();
    for (Client client : waiting) {
      client.waiting.removeIf(
          each -> {
            boolean isOver = now - each.endNanos >= 0;
            if (isOver) {
              tooMany.count(client.name);
              each.tell(Optional.empty());
            }
            return isOver;
          });
    }
    waiting.removeIf(client -> client.waiting.isEmpty());
    begun.stream().filter(work -> work.isSlow(now)).toList().forEach(this::forget);
    beginNext();
    checkSoon();
  }
}
