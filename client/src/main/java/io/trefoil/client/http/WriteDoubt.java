package io.trefoil.client.http;

import io.trefoil.client.RequestProblem;
import io.trefoil.client.http.HttpCall.Repeat;
import java.time.Duration;

/**
 * Whether a node may have executed a write, although no answer has said so. A write is <i>in
 * doubt</i> while an attempt is open, and permanently once an attempt has ended with an unknown
 * outcome. Two rules follow.
 *
 * <ul>
 *   <li>A write in doubt is sent again only if its {@link Repeat} rule allows that ({@link
 *       #mayRepeat}). Usually it has an Idempotency-Key, and is retried only while the nodes still
 *       remember that key, so it cannot be done twice. Without one it is never retried, unless the
 *       caller has chosen to accept a duplicate. It is never sent to a cluster that has replaced
 *       the one that may have executed it.
 *   <li>It can no longer end as "not done". If node A drops the connection and node B then reports
 *       that it has no quorum, A may still have executed the write. The caller gets "unknown"
 *       ({@link #applyTo}), as it does if an attempt is still open at the deadline.
 * </ul>
 *
 * <p>Immutable. All points in time are on the scale of {@link System#nanoTime}.
 */
sealed interface WriteDoubt {

  /** No attempt can have been executed. */
  enum None implements WriteDoubt {
    INSTANCE
  }

  /** An attempt may have been executed. */
  sealed interface InDoubt extends WriteDoubt {

    /** When the earliest such attempt began. */
    long since();
  }

  /**
   * In doubt, but with no failure to report: the attempt is still open, or it belongs to an earlier
   * request of a {@link Batch}, which keeps the outcome of each operation itself.
   */
  record Unresolved(long since) implements InDoubt {}

  /** An attempt has ended with an unknown outcome; {@code problem} is that of the last one. */
  record Unknown(long since, RequestProblem problem) implements InDoubt {}

  /** The doubt while an attempt that began at this time is open. */
  default WriteDoubt whileOpen(long startedAt) {
    return this instanceof Unknown unknown
        ? afterUnknown(startedAt, unknown.problem())
        : new Unresolved(earliest(startedAt));
  }

  /** The doubt after an attempt that began at this time has ended with an unknown outcome. */
  default WriteDoubt afterUnknown(long startedAt, RequestProblem problem) {
    return new Unknown(earliest(startedAt), problem);
  }

  private long earliest(long startedAt) {
    return this instanceof InDoubt doubt && doubt.since() - startedAt < 0
        ? doubt.since()
        : startedAt;
  }

  /** The doubt with which the next request of a batch begins. Its time keeps running. */
  default WriteDoubt carriedOver() {
    return this instanceof Unknown unknown ? new Unresolved(unknown.since()) : this;
  }

  /**
   * Whether another attempt is safe. A request that is not in doubt may always be sent again.
   *
   * <p>After the nodes have forgotten an Idempotency-Key, they would execute a retry as a new
   * write. So the time counts from the start of the first attempt that may have been executed.
   *
   * @param isClusterReplaced whether the client has moved to another cluster since the last attempt
   * @param now must include any time in which this machine was suspended
   * @param idempotencyTime for how long the nodes remember an Idempotency-Key
   */
  default boolean mayRepeat(
      Repeat repeat, boolean isClusterReplaced, long now, Duration idempotencyTime) {
    return !(this instanceof InDoubt doubt)
        || switch (repeat) {
          case READ -> true;
          case ALWAYS -> !isClusterReplaced;
          case WHILE_KNOWN -> !isClusterReplaced && now - doubt.since() < idempotencyTime.toNanos();
          case NEVER -> false;
        };
  }

  /** Turns "not done" into "unknown" after an unknown outcome. Other problems are unchanged. */
  default RequestProblem applyTo(RequestProblem problem) {
    return this instanceof Unknown unknown ? Problems.after(unknown.problem(), problem) : problem;
  }
}
