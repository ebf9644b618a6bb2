package io.trefoil.service;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.UniEmitter;
import io.trefoil.core.admission.AdaptiveLimit;
import io.trefoil.core.admission.FairLimiter;
import io.trefoil.service.problem.ProblemException;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Supplier;

/// Makes batches and large values wait *before* they are read, while the node has a backlog of such
/// requests (docs/internals/overload.md). Thread-safe.
///
/// The node's own admission refuses single operations, and only after their request has been read
/// and parsed. With hundreds of bulky requests, that alone would use up a slow node, and no batch
/// would ever be done completely. So bulky requests first pass a [FairLimiter] here, as a whole.
///
/// A request holds its slots while it has just been let in, and while operations of it wait in the
/// node's queue. So a slow upload, or a batch whose keys have no quorum, keeps nobody waiting.
final class Intake {

  /// How long the last operation of a request should wait in the node's queue.
  private static final Duration TARGET = Duration.ofMillis(500);

  private static final long CHECK_MILLIS = 50;

  /// How long a request holds its slots for being read and parsed.
  private static final long READING_NANOS = Duration.ofMillis(CHECK_MILLIS).toNanos();

  /// The most that is let in at once: 256 small batches, or 4 MiB of values.
  private static final int MAX_SLOTS = 256;

  /// About how much of a body the server buffers before it stops reading from the connection.
  private static final int BUFFERED_BYTES = 128 << 10;

  private final Vertx vertx;
  private final Refusals refusals = new Refusals("bulky-requests");

  @GuardedBy("this")
  private final FairLimiter<Place> limiter =
      new FairLimiter<>(
          new AdaptiveLimit(TARGET, 1, 1, MAX_SLOTS),
          place -> AdaptiveLimit.weightOf(place.request.bytes()),
          () -> true);

  /// The requests that wait, or are under way.
  @GuardedBy("this")
  private final Set<Place> places = new LinkedHashSet<>();

  @GuardedBy("this")
  private boolean isCheckDue;

  /// One request, from its head to its answer.
  private final class Place {
    final Caller caller;
    final BulkyRequest request;
    final Context context = vertx.getOrCreateContext();
    final long arrivedNanos = System.nanoTime();
    FairLimiter<Place>.Ticket ticket;

    /// Null unless the request waits.
    UniEmitter<? super Void> turn;

    /// Whether its body is being discarded, so that it only waits for its refusal.
    boolean isDiscarded;

    boolean isRefused;
    long admittedNanos = arrivedNanos;

    Place(Caller caller, BulkyRequest request) {
      this.caller = caller;
      this.request = request;
    }

    boolean isLate(long nanos) {
      long maxWaitNanos = request.maxWait().toNanos();
      return nanos - arrivedNanos > Math.max(maxWaitNanos, ticket.refusalDelayNanos(maxWaitNanos));
    }
  }

  Intake(Vertx vertx) {
    this.vertx = vertx;
  }

  /// Calls `work` on the caller's event loop when the request has its turn. If that does not come
  /// in time, the result fails with an `overloaded` [ProblemException].
  ///
  /// @param memory an empty hold, which pays for the buffers of the request while it waits
  <T> Uni<T> admit(Caller caller, BulkyRequest request, Budget.Hold memory, Supplier<Uni<T>> work) {
    var place = new Place(caller, request);
    return Uni.createFrom()
        .<Void>emitter(turn -> enter(place, memory, turn))
        .invoke(() -> memory.reserve(0))
        .chain(work::get)
        .onTermination()
        .invoke(() -> leave(place));
  }

  private void enter(Place place, Budget.Hold memory, UniEmitter<? super Void> turn) {
    boolean hasBegun;
    synchronized (this) {
      Caller caller = place.caller;
      place.ticket = limiter.add(caller.client(), caller.connection(), place, place.arrivedNanos);
      places.add(place);
      checkSoon();
      hasBegun = place.ticket.hasBegun();
      place.turn = hasBegun ? null : turn;
      place.isDiscarded =
          !hasBegun && !memory.reserve(Math.min(place.request.bytes(), BUFFERED_BYTES));
    }
    if (hasBegun) {
      turn.complete(null);
    } else if (place.isDiscarded) {
      place.request.discard().run();
    }
  }

  private synchronized void leave(Place place) {
    long now = System.nanoTime();
    if (places.remove(place)) {
      place.ticket.finish(now);
      place.ticket.close(place.isRefused, now);
      admitNext(now);
    }
  }

  @GuardedBy("this")
  private void admitNext(long now) {
    for (var next = limiter.poll(now); next.isPresent(); next = limiter.poll(now)) {
      Place place = next.get().work();
      UniEmitter<? super Void> turn = place.turn;
      if (turn == null || place.isDiscarded) {
        place.ticket.release();
      } else {
        place.turn = null;
        place.admittedNanos = now;
        place.context.runOnContext(_ -> turn.complete(null));
      }
    }
  }

  @GuardedBy("this")
  private void checkSoon() {
    if (!isCheckDue && !(places.isEmpty() && limiter.isCalm())) {
      isCheckDue = true;
      vertx.setTimer(CHECK_MILLIS, _ -> check());
    }
  }

  /// Refuses the requests that have waited too long, and updates which others hold slots.
  private synchronized void check() {
    isCheckDue = false;
    long now = System.nanoTime();
    for (Place place : places) {
      if (place.turn != null) {
        refuseIfLate(place, now);
      } else if (place.ticket.hasBegun() && place.caller.waitingOperations.get() > 0) {
        if (place.ticket.heldNanos(now) > 2 * TARGET.toNanos()) {
          place.ticket.finish(now); // A batch can wait for seconds, and the limit must fall sooner.
        }
        place.ticket.retake(now);
      } else if (now - place.admittedNanos >= READING_NANOS) {
        place.ticket.finish(now);
      }
    }
    limiter.sweep(place -> place.turn == null || place.isDiscarded, now);
    admitNext(now);
    checkSoon();
  }

  @GuardedBy("this")
  private void refuseIfLate(Place place, long now) {
    if (place.isLate(now)) {
      UniEmitter<? super Void> turn = place.turn;
      place.turn = null;
      place.isRefused = true;
      refusals.count(place.caller.client());
      place.context.runOnContext(
          _ ->
              turn.fail(
                  ProblemException.overloaded(
                      "This node is overloaded, and other batches and large values are ahead of"
                          + " this request. Nothing was done.")));
    }
  }
}
