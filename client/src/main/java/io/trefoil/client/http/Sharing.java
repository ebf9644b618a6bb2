package io.trefoil.client.http;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.trefoil.client.RequestProblem;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Decides which calls to one node share a request. Thread-safe.
 *
 * <p>HTTP is half of a read's cost, so a busy client gains much by sending many calls in one {@link
 * SharedRequest}. But a call should wait for others only when it would otherwise wait at the node.
 * So a few requests may be under way. A call that finds fewer goes at once, alone, on its caller's
 * thread. The others queue, and leave together when a request ends.
 *
 * <p>A request that takes long stops counting, and no call queues for long. So a slow key or a
 * frozen node holds up nobody.
 *
 * <p>All points in time are values of {@link System#nanoTime}.
 */
final class Sharing {

  /**
   * When calls share a request. Times are nanoseconds.
   *
   * @param fewCalls up to this many open calls for each node, all go alone. A shared request needs
   *     a second thread, which so few calls do not pay for
   * @param maxRequests how many requests may be under way at a node where calls do not wait at all
   * @param minPatience a call may queue for twice the usual latency, or for this long if that is
   *     more
   * @param maxPatience no call queues for longer
   * @param maxCalls how many calls fit into a request
   */
  record Rules(int fewCalls, int maxRequests, long minPatience, long maxPatience, int maxCalls) {
    static final Rules DEFAULT = new Rules(4, 64, 2_000_000, 50_000_000, 100);
  }

  /** For how long calls go alone after sharing has failed. */
  private static final long PAUSE = Duration.ofSeconds(1).toNanos();

  /** The same if the cause will not pass soon, as at a node of an earlier release. */
  private static final long LONG_PAUSE = Duration.ofMinutes(1).toNanos();

  private final Nodes nodes;
  private final Node node;
  private final Rules rules;
  private final Latencies ofReads = new Latencies();
  private final Latencies ofWrites = new Latencies();

  /** The oldest comes first. */
  @GuardedBy("this")
  private final Deque<Departure> underWay = new ArrayDeque<>();

  @GuardedBy("this")
  private List<Attempt> queue = new ArrayList<>();

  @GuardedBy("this")
  private int queuedBytes;

  /** Whether a thread sees to it that the queue leaves in time. */
  @GuardedBy("this")
  private boolean isWatched;

  private volatile long pauseEnd = System.nanoTime();
  private volatile long readsPauseEnd = pauseEnd;

  /** A request that is under way, with its calls. */
  private record Departure(long at, List<Attempt> calls) {}

  Sharing(Nodes nodes, Node node, Rules rules) {
    this.rules = rules;
    this.nodes = nodes;
    this.node = node;
  }

  /** Sends the first attempt of a shareable call. This may wait briefly for the answer. */
  void start(Attempt attempt) {
    long now = attempt.startedAt;
    if (nodes.openCalls.get() <= rules.fewCalls * nodes.all.size()
        || now - pauseEnd < 0
        || attempt.call.isRead() && now - readsPauseEnd < 0
        || nodes.lacksQuorum(attempt.call)) {
      nodes.start(attempt, /* mayWait= */ true);
      return;
    }
    Optional<Departure> alone = departAtOnce(attempt, now);
    if (alone.isEmpty()) {
      enqueue(attempt, now).ifPresent(this::dispatch);
      return;
    }
    attempt.onEnd = () -> ended(alone.get()).ifPresent(this::dispatch);
    nodes.start(attempt, /* mayWait= */ true);
  }

  /** Records how long a successful call has taken, shared or not. */
  void served(Attempt attempt) {
    long nanos = attempt.nanosUnderWay();
    long now = System.nanoTime();
    (attempt.call.isRead() ? ofReads : ofWrites).add(now - attempt.startedAt - nanos, nanos, now);
  }

  /** Lets calls go alone for a while, because a shared request has failed as a whole. */
  void pause(RequestProblem cause) {
    pauseEnd = System.nanoTime() + (cause.isPassing() ? PAUSE : LONG_PAUSE);
  }

  /** The same for reads, many of which have found values that are too large to share an answer. */
  void pauseReads() {
    readsPauseEnd = System.nanoTime() + PAUSE;
  }

  private synchronized Optional<Departure> departAtOnce(Attempt attempt, long now) {
    return queue.isEmpty() && hasPlace(now) ? depart(List.of(attempt), now) : Optional.empty();
  }

  private synchronized Optional<Departure> enqueue(Attempt attempt, long now) {
    queue.add(attempt);
    queuedBytes += SharedRequest.mostBytes(attempt.call);
    Optional<Departure> due = departIfDue(now);
    if (due.isEmpty() && !isWatched) {
      nodes.threads.execute(this::watch);
      isWatched = true;
    }
    return due;
  }

  private synchronized Optional<Departure> ended(Departure request) {
    underWay.removeIf(each -> each.calls == request.calls);
    return departIfDue(System.nanoTime());
  }

  private synchronized Optional<Departure> departIfDue(long now) {
    boolean isFull = queue.size() >= rules.maxCalls || !SharedRequest.hasRoom(queuedBytes);
    if (queue.isEmpty() || !isFull && patienceLeft(now) > 0 && !hasPlace(now)) {
      return Optional.empty();
    }
    List<Attempt> calls = queue;
    queue = new ArrayList<>();
    queuedBytes = 0;
    return depart(calls, now);
  }

  @GuardedBy("this")
  private Optional<Departure> depart(List<Attempt> calls, long now) {
    underWay.addLast(new Departure(now, calls));
    return Optional.of(underWay.getLast());
  }

  /**
   * Whether another request may be under way. One is enough where calls spend half of their time
   * waiting for each other, because fewer requests then shorten that wait. With n requests, a call
   * queues for about an n-th of the latency. So n rises steeply where the latency is due to a
   * distance or a disk: to 32 if a quarter of it is waiting.
   */
  @GuardedBy("this")
  private boolean hasPlace(long now) {
    while (!underWay.isEmpty() && now - underWay.getFirst().at > longLatency(now)) {
      underWay.removeFirst();
    }
    double waiting =
        Math.min(waitingShare(ofReads, ofWrites, now), waitingShare(ofWrites, ofReads, now));
    // Some connections are left for the calls that go alone, such as the renewals of locks.
    int most = Math.min(rules.maxRequests, 1 + nodes.connectionsOfEach() * 3 / 4);
    return underWay.size() < most && underWay.size() * Math.pow(2 * waiting, 5) < 1;
  }

  /**
   * The waiting share of one kind of call; 1, which is ignored, if only the other kind is still
   * made.
   */
  private static double waitingShare(Latencies kind, Latencies other, long now) {
    return kind.haveEndedBefore(other) ? 1 : kind.waitingShare(now);
  }

  /** A request that has taken longer probably waits for a slow key or a frozen node. */
  private long longLatency(long now) {
    return Math.max(rules.minPatience, 2 * Math.max(ofReads.usual(now), ofWrites.usual(now)));
  }

  /** The time until the queue must leave. It must not be empty. */
  @GuardedBy("this")
  private long patienceLeft(long now) {
    return Math.min(longLatency(now), rules.maxPatience) - (now - queue.get(0).startedAt);
  }

  /** Sends calls on another thread, which then goes on with those that have queued meanwhile. */
  private void dispatch(Departure first) {
    node.requests.execute(
        () -> {
          for (var next = Optional.of(first); next.isPresent(); next = ended(next.get())) {
            new SharedRequest(nodes, this, next.get().calls).send();
          }
        });
  }

  /** Lets calls leave that have queued for too long. Ends when none queues. */
  private void watch() {
    try {
      for (long due = nextCheck(); due > 0; due = nextCheck()) {
        TimeUnit.NANOSECONDS.sleep(due);
        departIfDue(System.nanoTime()).ifPresent(this::dispatch);
      }
    } catch (InterruptedException closed) {
      // The callers notice by themselves that the client is closed.
    }
  }

  /** The nanoseconds until the queue must leave; 0 if it is empty, and no longer watched. */
  private synchronized long nextCheck() {
    isWatched = !queue.isEmpty();
    return isWatched ? Math.max(1, patienceLeft(System.nanoTime())) : 0;
  }
}
