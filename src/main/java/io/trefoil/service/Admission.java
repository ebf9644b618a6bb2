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

/// Decides when the operations of a [client][Caller#client] begin.
///
/// **Rate.** A client that is faster than `trefoil.limits.operations-per-second` waits, or is
/// refused: the generic cell rate algorithm.
///
/// **Slots.** The node works on `trefoil.limits.operations-at-once` operations. While more are
/// asked for, clients take turns. So one with thousands of requests does not delay the others. A
/// large value counts as many operations ([Demand]).
///
/// A client with nothing under way need not wait, unless there are very many such clients, or its
/// value is large. Slow operations keep their places for long, so beside many of them, a client
/// with few under way need not wait either.
///
/// If a client disconnects, its waiting operations are dropped. Operations that have begun count
/// until the node has finished them.
final class Admission {

  /// The default limit for each processor. With it, a client that asks for one operation waits a
  /// tenth as long as without a limit, and the node still does the same number of operations per
  /// second.
  private static final int PER_PROCESSOR = 16;

  /// A client with nothing under way may exceed the limit, until the load is this many times the
  /// limit.
  private static final int EXCESS = 8;

  /// An operation that takes longer than this, plus the transfer time of its value, is waiting for
  /// other nodes. It no longer counts against the limit.
  static final Duration MAX_SLOT_TIME = Duration.ofMillis(250);

  private static final long CHECK_MILLIS = 50;
  private static final long NANOS_PER_MILLI = 1_000_000;

  /// A client that was idle may begin the operations of this time at once.
  private static final long BURST_NANOS = 100 * NANOS_PER_MILLI;

  /// A request that its rate would delay for longer is refused.
  private static final long MAX_DELAY_MILLIS = 1_000;

  /// More are not remembered. The one that asked longest ago then counts as a new one.
  static final int MAX_CLIENTS = 10_000;

  private final Vertx vertx;
  private final int limit;

  /// 0 without a rate limit.
  private final long nanosPerOperation;

  private final Refusals tooFast;
  private final String rateText;
  private final Refusals tooMany = new Refusals("operations-at-once");

  /// In the order of their last use.
  private final SequencedMap<String, Client> clients = new LinkedHashMap<>(16, 0.75f, true);

  /// The work that counts against the limit, oldest first.
  private final SequencedSet<Work> begun = new LinkedHashSet<>();

  /// The clients that wait, the next one first.
  private final SequencedSet<Client> waiting = new LinkedHashSet<>();

  /// Whether the timer for the next [#check] runs.
  private boolean isCheckDue;

  /// The weight of all that counts.
  private int underWay;

  /// The requests of all clients, also the slow ones.
  private int requestsUnderWay;

  Admission(Vertx vertx, OptionalInt atOnce, OptionalInt perSecond) {
    this(vertx, atOnce, perSecond, "operations-per-second", "trefoil.limits.operations-per-second");
  }

  /// @param rateName names the rate in log and metrics
  /// @param rateText names it to a client that is refused
  Admission(
      Vertx vertx, OptionalInt atOnce, OptionalInt perSecond, String rateName, String rateText) {
    this.tooFast = new Refusals(rateName);
    this.rateText = rateText;
    this.vertx = vertx;
    this.limit = atOnce.orElse(PER_PROCESSOR * Runtime.getRuntime().availableProcessors());
    this.nanosPerOperation = perSecond.isPresent() ? 1_000_000_000 / perSecond.getAsInt() : 0;
  }

  /// All that is known of one client.
  static final class Client {
    private final String name;
    private final SequencedSet<Waiting> waiting = new LinkedHashSet<>();
    private int requestsUnderWay;

    /// When its next operation is due at its rate.
    private long dueNanos = System.nanoTime();

    private volatile int readBytes;

    private Client(String name) {
      this.name = name;
    }

    /// The probable size of the next value that it reads: a moving mean.
    int readBytes() {
      return readBytes;
    }

    /// An update that is lost between threads does no harm.
    void hasRead(int bytes) {
      readBytes += (bytes - readBytes) / 8;
    }
  }

  /// Operations that one request has begun together.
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

  /// Operations that wait.
  private final class Waiting {

    private final Demand demand;
    private final long endNanos;
    private final UniEmitter<? super Optional<Work>> slot;

    /// The event loop of their client.
    private final Context context = vertx.getOrCreateContext();

    private volatile boolean isOver;

    /// @param endNanos the latest time to begin
    /// @param slot is told when they may begin; empty if their time is over
    Waiting(Demand demand, long endNanos, UniEmitter<? super Optional<Work>> slot) {
      this.demand = demand;
      this.endNanos = endNanos;
      this.slot = slot;
    }

    /// If the client leaves before it is told, its slot goes to the next one.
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

  /// Goes on when the client's rate allows one operation. The others delay its later requests.
  ///
  /// A refusal is delayed, too, by a random time. Otherwise all connections of the client would ask
  /// again at once, and at the same moment.
  ///
  /// @param then takes the milliseconds that were waited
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

  /// Counts operations, unless they would wait too long. Returns their wait in milliseconds.
  synchronized long reserve(Client client, int operations, long nowNanos) {
    long wait = Math.max(0, client.dueNanos - nowNanos - BURST_NANOS) / NANOS_PER_MILLI;
    if (wait <= MAX_DELAY_MILLIS) {
      count(client, operations, nowNanos);
    }
    return wait;
  }

  /// Counts operations that do not wait.
  synchronized void count(Client client, int operations, long nowNanos) {
    client.dueNanos =
        nowNanos + Math.max(0, client.dueNanos - nowNanos) + operations * nanosPerOperation;
  }

  /// How many more operations a request that has begun may add: those of one burst.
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

  /// Begins operations when the client gets a slot. They do not wait for so long that no time is
  /// left for the transfer of their values: they would fail, and make the next ones late too.
  ///
  /// @param millis how long the client still waits
  /// @param start takes the milliseconds that are left
  /// @param tooLate the answer if nothing was begun in this time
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

  /// The operations have a subscription of their own, which a client that leaves does not cancel.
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

  private synchronized Optional<Work> beginNow(Client client, Demand demand) {
    forgetSlow();
    boolean hasRoom = waiting.isEmpty() && underWay < limit;
    int few = Math.min(limit, (requestsUnderWay - begun.size()) / 2);
    boolean isIdle = client.requestsUnderWay <= few && underWay < EXCESS * limit;
    return hasRoom || isIdle && !demand.isLarge()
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

  /// Looks only at the oldest, because every request comes here. [#check] looks at all.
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

  /// Runs while something waits. Ends the wait of clients whose time is over.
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
