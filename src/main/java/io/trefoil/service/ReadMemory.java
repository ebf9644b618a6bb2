package io.trefoil.service;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.function.Function;

/// Limits the memory for values that are read into one answer, such as that of a batch or a
/// listing. Thread-safe.
///
/// The size of a value is unknown until it has been read, so each read must reserve the maximum
/// size. A request first reserves room for two such values: one for the read in progress, and one
/// for the values that it has collected. After that it never waits, so requests that hold memory
/// cannot block each other. It reads more values at a time if there is room, and ends its answer
/// early if there is none ([Share#reserve]).
///
/// Only a few requests get a reservation at the same time, so the others [wait][Share#await] in the
/// order of their arrival. They need no queue per client: one client cannot fill the budget, and a
/// request that fits passes those that do not.
///
/// A request for [#FEW] keys does not have to wait. Without a reservation it reads one value at a
/// time, as single reads do, for as long as its answer stays small ([Share#fits]).
final class ReadMemory {

  /// The most keys that a request should read without a reservation.
  static final int FEW = 32;

  /// The maximum number of values that a request reads at the same time. More would not be faster.
  private static final int MAX_VALUES = 64;

  /// A value takes about twice its size while its JSON is made.
  private static final int COPIES = 2;

  /// How often waiting requests look for memory that was freed by answers that are now sent.
  private static final long CHECK_MILLIS = 20;

  private final Vertx vertx;
  private final Budget budget;
  private final long largestValue;
  private final Duration timeout;

  @GuardedBy("this")
  private final SequencedSet<Share> waiting = new LinkedHashSet<>();

  @GuardedBy("this")
  private boolean isCheckDue;

  /// @param timeout how long a request waits for memory
  ReadMemory(Vertx vertx, Budget budget, long largestValue, Duration timeout) {
    this.vertx = vertx;
    this.budget = budget;
    this.largestValue = largestValue;
    this.timeout = timeout;
  }

  /// Runs `work` at once, with a reservation if there is room, and frees its memory when it ends.
  ///
  /// @param work reads the values and makes the answer
  <T> Uni<T> use(String client, PendingWork pending, Function<Share, Uni<T>> work) {
    var share = new Share(budget.open(client));
    return pending.releaseAfter(
        Uni.createFrom()
            .deferred(
                () -> {
                  admit();
                  share.tryBegin();
                  return work.apply(share);
                }),
        () -> end(share));
  }

  private synchronized void enter(Share share) {
    waiting.add(share);
    admit();
  }

  /// Waiting requests get the memory in a later task. The answer is written before that task, and
  /// needs a part of the same memory.
  private synchronized void end(Share share) {
    share.hold.close();
    waiting.remove(share);
    if (!waiting.isEmpty()) {
      vertx.runOnContext(_ -> admit());
    }
  }

  /// Wakes every waiting request that fits, or whose time is over.
  private synchronized void admit() {
    long now = System.nanoTime();
    waiting.removeIf(
        share -> {
          boolean isOver = share.tryBegin() || now - share.untilNanos > 0;
          if (isOver) {
            share.wake.run();
          }
          return isOver;
        });
    if (!waiting.isEmpty() && !isCheckDue) {
      isCheckDue = true;
      vertx.setTimer(CHECK_MILLIS, _ -> check());
    }
  }

  private synchronized void check() {
    isCheckDue = false;
    admit();
  }

  /// The memory of one request: the values that it has read, and the room reserved for the next
  /// ones. Use it on the request's event loop.
  final class Share {
    private final Budget.Hold hold;

    /// Null unless the request has waited.
    private Runnable wake;

    private long untilNanos;
    private long reserved;
    private long read;

    private Share(Budget.Hold hold) {
      this.hold = hold;
    }

    private boolean tryBegin() {
      return resize(2 * largestValue);
    }

    private boolean resize(long bytes) {
      boolean fits = hold.reserve(COPIES * bytes);
      reserved = fits ? bytes : reserved;
      return fits;
    }

    boolean hasReservation() {
      return reserved > 0;
    }

    /// Completes when the request has a reservation. Fails with a [ProblemException] if there is no
    /// room within the timeout.
    Uni<Void> await() {
      if (hasReservation()) {
        return Uni.createFrom().voidItem();
      }
      Context context = vertx.getOrCreateContext();
      return Uni.createFrom()
          .<Void>emitter(
              woken -> {
                wake = () -> context.runOnContext(woken::complete);
                untilNanos = System.nanoTime() + timeout.toNanos();
                enter(this);
              })
          .invoke(
              () -> {
                if (!hasReservation()) {
                  throw hold.refuse();
                }
              });
    }

    /// Reserves memory for the next values, without waiting, and gives back what earlier reads did
    /// not need. Beyond the first value, it leaves half of the free memory to other requests.
    ///
    /// @param wanted how many values the request still needs
    /// @return how many it may read now; 0 if there is no memory for one. That happens only after
    ///   the request has read at least the size of the largest value, or has waited in vain
    int reserve(int wanted) {
      if (!hasReservation()) {
        return wake == null ? 1 : 0;
      }
      long room = (reserved + hold.reservable() / COPIES / 2 - read) / largestValue;
      int values = Math.clamp(room, 1, Math.min(wanted, MAX_VALUES));
      if (resize(read + values * largestValue)) {
        return values;
      }
      return resize(read + largestValue) ? 1 : 0;
    }

    /// Whether the request may keep values of this size that it has just read. If not, it must drop
    /// them, [wait][#await], and read them again.
    boolean fits(long bytes) {
      return hasReservation() || read + bytes <= ClientMemory.SMALL_BYTES;
    }

    /// Records that values of this size were added to the answer.
    void add(long bytes) {
      read += bytes;
    }

    /// The total size in bytes of the values read so far.
    long bytes() {
      return read;
    }
  }
}
