package io.trefoil.client;

import static java.util.Objects.requireNonNull;

import io.trefoil.client.http.Stopwatch;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The writes of one holder to keys that expire unless it renews them. A {@link Renewal} repeats
 * them. Every renewal is conditional, so it never takes back a key that the holder has lost.
 *
 * <p>If the answer to a write is lost, a key may have a version that the holder does not know. So
 * the value's media type carries a random mark, by which the holder recognizes its own value.
 */
abstract sealed class Claim permits LockClaim, LeaseClaim {

  final Trefoil client;
  final Duration ttl;

  /**
   * Null until a write may have been done. It is chosen that late because a waiting process may be
   * cloned, as from the image of a virtual machine. Clones with one mark would all take the keys
   * for their own.
   */
  private volatile @Nullable String mark;

  /** How often the client had moved to a replacement cluster when the keys were taken. */
  private volatile int moves;

  /** Started just before the last successful write was sent; null until there is one. */
  private volatile @Nullable Stopwatch renewed;

  Claim(Trefoil client, Duration ttl) {
    this.client = client;
    this.ttl = ttl;
  }

  /**
   * Checks a time to live.
   *
   * @param of for the message, such as "a lock"
   */
  static Duration checked(Duration ttl, String of) {
    if (ttl.toSeconds() < 1) {
      throw new IllegalArgumentException(
          "the time to live of " + of + " must be at least a second");
    }
    return ttl;
  }

  /** What messages call it, such as "the lock nightly". */
  abstract String title();

  /** Gives the keys their whole time to live again. False if one is no longer this holder's. */
  abstract boolean renew(Trefoil store);

  /** Deletes the keys that are still this holder's. */
  abstract void release(Trefoil store);

  /**
   * How much longer the keys are certainly held; negative after that. The time counts from before
   * the last successful write was sent. Only three quarters of the time to live count, because the
   * nodes' clocks may run a tenth too fast, and this machine's a tenth too slow.
   */
  Duration left() {
    if (isInFormerCluster()) {
      return ttl.negated();
    }
    return ttl.dividedBy(4).multipliedBy(3).minus(requireNonNull(renewed).elapsed());
  }

  /**
   * Whether the last write was so slow that the holder would lose the keys at once. They are then
   * taken again before the caller gets them.
   */
  boolean isAlmostOver() {
    return left().compareTo(ttl.dividedBy(4)) < 0;
  }

  /** Notes the cluster in which the keys are about to be taken. */
  void enterCluster() {
    moves = client.transport().moves();
  }

  /** Whether the client has left the cluster in which it took the keys. */
  boolean isInFormerCluster() {
    return moves != client.transport().moves();
  }

  /**
   * Whether this machine was suspended for more than a quarter of the time to live since the last
   * write.
   */
  boolean wasSuspended() {
    return requireNonNull(renewed).missed().compareTo(ttl.dividedBy(4)) > 0;
  }

  /** Runs a write that gives the keys their whole time to live; empty if it is refused. */
  <T> Optional<T> write(Trefoil store, Supplier<T> request) {
    Stopwatch begun = store.transport().stopwatch();
    String earlier = mark;
    mark = earlier == null ? "claim=" + UUID.randomUUID() : earlier;
    try {
      T result = request.get();
      renewed = begun;
      return Optional.of(result);
    } catch (RefusedException e) {
      mark = earlier;
      return Optional.empty();
    } catch (NotDoneException e) {
      mark = earlier;
      throw e;
    }
  }

  /** Whether any write may have been done. */
  boolean hasMark() {
    return mark != null;
  }

  /** The parameter that marks the media type of this holder's values. */
  String mark() {
    return requireNonNull(mark);
  }

  /** A value with this holder's mark, in the place of another one. Call it within a write. */
  Value marked(Value value) {
    String type = value.contentType().replaceAll("; claim=[^;]*", "");
    return Value.of(value.bytes(), type + "; " + mark());
  }

  /** Whether a value is this holder's. In a restored cluster, it is only a copy. */
  boolean isMine(Entry entry) {
    String own = mark;
    return own != null && entry.contentType().contains(own) && !isInFormerCluster();
  }

  static WriteOptions ifVersion(String version) {
    return WriteOptions.defaults().ifVersion(version);
  }
}
