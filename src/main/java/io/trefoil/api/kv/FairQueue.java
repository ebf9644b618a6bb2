package io.trefoil.api.kv;

import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.UniEmitter;
import io.trefoil.api.access.ClientLimit;
import io.trefoil.api.memory.ReadSizes;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.runtime.NodeFacade;
import io.trefoil.runtime.settings.TrefoilSettings;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.LongFunction;

/// Shares the node between its clients. The node works on a limited number of operations at once,
/// `trefoil.limits.operations-at-once`. While more are asked for, clients take turns. So one with
/// thousands of requests does not delay the others. [ClientLimit#clientOf] says what one client is.
///
/// A large value counts as many operations ([Load]). The size of a value that will be read is
/// estimated ([ReadSizes]).
///
/// A client with nothing under way need not wait, unless there are very many such clients, or its
/// value is large.
///
/// If a client disconnects, its waiting operations are dropped. Operations that have begun count
/// until the node has finished them.
@Singleton
public class FairQueue {

  /// The default limit for each processor. With it, a client that asks for one operation waits a
  /// tenth as long as without a limit, and the node still does the same number of operations per
  /// second.
  private static final int PER_PROCESSOR = 16;

  /// A client with nothing under way may exceed the limit, until the load is this many times the
  /// limit.
  private static final int EXCESS = 8;

  /// An operation that takes longer than this, plus the transfer time of its value, is waiting for
  /// other nodes. It no longer counts against the limit.
  static final Duration LONGEST = Duration.ofMillis(250);

  private static final long CHECK_MILLIS = 50;
  private static final long NANOS_PER_MILLI = 1_000_000;

  private final NodeFacade node;
  private final Vertx vertx;
  private final int limit;
  private final ReadSizes readSizes = new ReadSizes();

  /// The work that counts against the limit, oldest first.
  private final SequencedSet<Work> begun = new LinkedHashSet<>();

  /// What waits, by client. The first client is the next one.
  private final Map<String, SequencedSet<Waiting>> waiting = new LinkedHashMap<>();

  /// Whether the timer for the next [#check] runs.
  private boolean isCheckDue;

  /// The weight of all that counts.
  private int underWay;

  /// How many requests of each client are under way.
  private final Map<String, Integer> requests = new HashMap<>();

  /// A queue for the operations of this node.
  @Inject
  FairQueue(NodeFacade node, Vertx vertx, TrefoilSettings settings) {
    this(node, vertx, limitOf(settings));
  }

  FairQueue(NodeFacade node, Vertx vertx, int limit) {
    this.node = node;
    this.vertx = vertx;
    this.limit = limit;
  }

  private static int limitOf(TrefoilSettings settings) {
    return settings
        .limits()
        .operationsAtOnce()
        .orElse(PER_PROCESSOR * Runtime.getRuntime().availableProcessors());
  }

  /// What one request asks of the node.
  ///
  /// @param valueBytes the size of all values that it writes, or probably reads
  record Load(int operations, long valueBytes) {

    /// One operation with a small value.
    static final Load ONE = new Load(1, 0);

    /// So many bytes of values count as one more operation.
    private static final int OPERATION_BYTES = 64 << 10;

    /// The values of one request count as at most this many operations, because the size of a batch
    /// of reads is only an estimate.
    private static final int MOST_FOR_VALUES = 128;

    boolean isLarge() {
      return valueBytes >= OPERATION_BYTES;
    }

    int weight() {
      return operations + (int) Math.min(valueBytes / OPERATION_BYTES, MOST_FOR_VALUES);
    }

    long transferMillis() {
      return Value.transferMillis(valueBytes);
    }
  }

  /// Operations that one request has begun together.
  private static final class Work {
    private final String client;
    private final int weight;
    private final long countsUntilNanos;

    Work(String client, Load load) {
      this.client = client;
      this.weight = load.weight();
      this.countsUntilNanos =
          System.nanoTime() + LONGEST.toNanos() + load.transferMillis() * NANOS_PER_MILLI;
    }

    boolean isSlow(long nowNanos) {
      return nowNanos - countsUntilNanos > 0;
    }
  }

  /// Operations that wait.
  private final class Waiting {

    private final Load load;
    private final long endNanos;
    private final UniEmitter<? super Optional<Work>> turn;

    /// The event loop of their client.
    private final Context context = vertx.getOrCreateContext();

    private volatile boolean isOver;

    /// @param endNanos the latest time to begin
    /// @param turn is told when they may begin; empty if their time is over
    Waiting(Load load, long endNanos, UniEmitter<? super Optional<Work>> turn) {
      this.load = load;
      this.endNanos = endNanos;
      this.turn = turn;
    }

    /// If the client leaves before it is told, its turn goes to the next one.
    void tell(Optional<Work> work) {
      context.runOnContext(
          _ -> {
            if (isOver) {
              work.ifPresent(FairQueue.this::end);
            } else {
              turn.complete(work);
            }
          });
    }
  }

  /// Executes an operation when it is the client's turn; otherwise as [NodeFacade#execute].
  Uni<Outcome> execute(RoutingContext http, Request request) {
    String client = ClientLimit.clientOf(http);
    return inTurn(
        client,
        new Load(1, valueBytes(client, request)),
        request.timeoutMillis() - RateLimit.waitedMillis(http),
        left -> node.execute(request.within(left)).invoke(outcome -> observe(client, outcome)),
        overloaded());
  }

  /// Executes independent operations together, as [NodeFacade#executeAll].
  Uni<List<Outcome>> executeAll(RoutingContext http, List<Request> requests) {
    if (requests.isEmpty()) {
      return Uni.createFrom().item(List.of());
    }
    String client = ClientLimit.clientOf(http);
    long millis = requests.stream().mapToLong(Request::timeoutMillis).max().orElseThrow();
    long bytes = requests.stream().mapToLong(each -> valueBytes(client, each)).sum();
    return inTurn(
        client,
        new Load(requests.size(), bytes),
        millis - RateLimit.waitedMillis(http),
        left ->
            node.executeAll(
                    requests.stream()
                        .map(each -> each.within(Math.min(left, each.timeoutMillis())))
                        .toList())
                .invoke(outcomes -> outcomes.forEach(each -> observe(client, each))),
        Collections.nCopies(requests.size(), overloaded()));
  }

  private int valueBytes(String client, Request request) {
    return request.operation() instanceof Operation.Get
        ? readSizes.of(client)
        : request.operation().valueBytes();
  }

  private void observe(String client, Outcome outcome) {
    if (outcome instanceof Outcome.Found) {
      readSizes.observe(client, outcome.foundBytes());
    }
  }

  private static Outcome overloaded() {
    return new Outcome.NotDone(new Outcome.Reason.Overloaded());
  }

  /// Begins one operation with a small value when it is the client's turn.
  <T> Uni<T> inTurn(RoutingContext http, long millis, LongFunction<Uni<T>> start, T tooLate) {
    long left = millis - RateLimit.waitedMillis(http);
    return inTurn(ClientLimit.clientOf(http), Load.ONE, left, start, tooLate);
  }

  /// Begins operations when it is the client's turn. They do not wait for so long that no time is
  /// left for the transfer of their values: they would fail, and make the next ones late too.
  ///
  /// @param millis how long the client still waits
  /// @param start takes the milliseconds that are left
  /// @param tooLate the answer if nothing was begun in this time
  <T> Uni<T> inTurn(String client, Load load, long millis, LongFunction<Uni<T>> start, T tooLate) {
    if (millis <= 0) {
      return Uni.createFrom().item(tooLate);
    }
    Optional<Work> now = beginNow(client, load);
    if (now.isPresent()) {
      return run(now.get(), start.apply(millis));
    }
    long end = System.nanoTime() + millis * NANOS_PER_MILLI;
    long latest = end - Math.min(load.transferMillis(), millis / 2) * NANOS_PER_MILLI;
    return Uni.createFrom()
        .<Optional<Work>>emitter(turn -> await(client, new Waiting(load, latest, turn)))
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

  private synchronized Optional<Work> beginNow(String client, Load load) {
    forgetSlow();
    boolean hasRoom = waiting.isEmpty() && underWay < limit;
    boolean isIdle = !requests.containsKey(client) && underWay < EXCESS * limit;
    return hasRoom || isIdle && !load.isLarge()
        ? Optional.of(begin(client, load))
        : Optional.empty();
  }

  private Work begin(String client, Load load) {
    var work = new Work(client, load);
    begun.add(work);
    requests.merge(client, 1, Integer::sum);
    underWay += work.weight;
    return work;
  }

  private synchronized void await(String client, Waiting next) {
    waiting.computeIfAbsent(client, _ -> new LinkedHashSet<>()).add(next);
    next.turn.onTermination(() -> remove(client, next));
    beginNext();
    checkSoon();
  }

  private synchronized void remove(String client, Waiting gone) {
    gone.isOver = true;
    waiting.computeIfPresent(client, (_, own) -> own.remove(gone) && own.isEmpty() ? null : own);
  }

  private synchronized void end(Work work) {
    requests.computeIfPresent(work.client, (_, own) -> own > 1 ? own - 1 : null);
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
      Iterator<Map.Entry<String, SequencedSet<Waiting>>> clients = waiting.entrySet().iterator();
      Map.Entry<String, SequencedSet<Waiting>> client = clients.next();
      clients.remove();
      Waiting next = client.getValue().removeFirst();
      if (!client.getValue().isEmpty()) {
        waiting.put(client.getKey(), client.getValue());
      }
      next.tell(Optional.of(begin(client.getKey(), next.load)));
    }
  }

  /// Looks only at the oldest, because every request comes here. [#check] looks at all.
  private void forgetSlow() {
    long now = System.nanoTime();
    while (underWay >= limit && begun.getFirst().isSlow(now)) {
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
    for (SequencedSet<Waiting> own : waiting.values()) {
      own.removeIf(
          each -> {
            boolean isOver = now - each.endNanos >= 0;
            if (isOver) {
              each.tell(Optional.empty());
            }
            return isOver;
          });
    }
    waiting.values().removeIf(Set::isEmpty);
    begun.stream().filter(work -> work.isSlow(now)).toList().forEach(this::forget);
    beginNext();
    checkSoon();
  }
}
