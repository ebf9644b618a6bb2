package io.trefoil.client;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The options of a write: a condition, a fence, bounds for a sum, a time to live, an
 * Idempotency-Key and a timeout. Immutable: each method returns a copy, as in {@code
 * WriteOptions.defaults().ifAbsent().ttl(Duration.ofMinutes(5))}.
 *
 * <p>A write whose condition does not hold is refused ({@link RefusedException}). Nodes reject
 * {@link #ifAbsent} in combination with another condition.
 */
public final class WriteOptions {

  /** Nodes accept at most ten digits, so longer times are sent in seconds. */
  private static final long MAX_MILLIS = 9_999_999_999L;

  /** The fields that only an addition takes. They are numbers, and are sent in the query. */
  static final List<String> BOUNDS = List.of("min", "max");

  /** The options that go to the node, by their field names in a batch. */
  final Map<String, String> fields;

  final Optional<Duration> timeout;
  final Optional<HeldLock> fence;

  private WriteOptions(
      Map<String, String> fields, Optional<Duration> timeout, Optional<HeldLock> fence) {
    if (fence.isPresent() && fields.containsKey("idempotencyKey")) {
      throw new IllegalArgumentException(
          "a fenced write cannot have its own Idempotency-Key: each renewal changes the request");
    }
    this.fields = fields;
    this.timeout = timeout;
    this.fence = fence;
  }

  /** No condition, no expiry, and the client's timeout. */
  public static WriteOptions defaults() {
    return new WriteOptions(Map.of(), Optional.empty(), Optional.empty());
  }

  /**
   * Makes the value expire after this time. An addition applies it only if it creates the key.
   *
   * @param ttl the time to live; by default, nodes accept 100 ms to 365 days
   * @throws IllegalArgumentException if {@code ttl} is not positive
   */
  public WriteOptions ttl(Duration ttl) {
    return with("ttl", text(ttl));
  }

  /**
   * Makes a put keep the key's expiry, in place of a {@link #ttl}. If the key has no value, the new
   * one never expires; {@link #ifPresent} prevents that. A batch does not take this option.
   */
  public WriteOptions keepTtl() {
    return with("ttl", "keep");
  }

  /**
   * Writes only if the key still has this version (compare-and-set). Replaces {@link #ifPresent}.
   *
   * @param version from {@link Entry#version} or {@link Written#version}
   */
  public WriteOptions ifVersion(String version) {
    return with("ifMatch", version);
  }

  /** Writes only if the key has a value. Replaces {@link #ifVersion}. */
  public WriteOptions ifPresent() {
    return with("ifMatch", "*");
  }

  /** Writes only if the key has no value. */
  public WriteOptions ifAbsent() {
    return with("ifNoneMatch", "*");
  }

  /** Adds only if the sum is at least this. Otherwise the problem is {@code out-of-bounds}. */
  public WriteOptions min(long lowest) {
    return with("min", Long.toString(lowest));
  }

  /** Adds only if the sum is at most this. Otherwise the problem is {@code out-of-bounds}. */
  public WriteOptions max(long highest) {
    return with("max", Long.toString(highest));
  }

  /**
   * Writes only while this lock is held. The cluster checks the lock in one transaction with the
   * write, so the write cannot take effect after another holder has got the lock, however long this
   * process pauses. If the lock has expired, was released or has another holder, the write is
   * refused ({@link RefusedException#isLockLost}).
   *
   * <p>This option is for single writes, updates and whole transactions, and not for batches.
   *
   * @throws IllegalArgumentException in combination with {@link #idempotencyKey}
   */
  public WriteOptions fencedBy(HeldLock lock) {
    return new WriteOptions(fields, timeout, Optional.of(lock));
  }

  /**
   * Sets the write's Idempotency-Key. Calls that send the same write with the same Idempotency-Key
   * are executed only once, within the nodes' idempotency time of one minute by default. Use this
   * to retry safely after an {@link UnknownOutcomeException}. Without it, each call gets a random
   * Idempotency-Key, which covers only the client's own retries.
   *
   * @param name 1 to 64 printable ASCII characters. Use a new one for each distinct write
   */
  public WriteOptions idempotencyKey(String name) {
    return with("idempotencyKey", name);
  }

  /**
   * Sets the timeout for this write, including all retries, in place of the client's. It is ignored
   * for an operation inside a batch or a transaction.
   *
   * @throws IllegalArgumentException if the time is not positive
   */
  public WriteOptions timeout(Duration time) {
    return new WriteOptions(fields, Optional.of(positive("timeout", time)), fence);
  }

  WriteOptions untimed() {
    return new WriteOptions(fields, Optional.empty(), fence);
  }

  WriteOptions unfenced() {
    return new WriteOptions(fields, timeout, Optional.empty());
  }

  WriteOptions onlyTtl() {
    return fields.containsKey("ttl") ? defaults().with("ttl", fields.get("ttl")) : defaults();
  }

  boolean allowsSum(long sum) {
    return (!fields.containsKey("min") || sum >= Long.parseLong(fields.get("min")))
        && (!fields.containsKey("max") || sum <= Long.parseLong(fields.get("max")));
  }

  /** Throws {@link IllegalArgumentException} if an option is set that the call would ignore. */
  void requireOnly(String call, String... allowed) {
    Set<String> given = new TreeSet<>(fields.keySet());
    timeout.ifPresent(any -> given.add("timeout"));
    fence.ifPresent(any -> given.add("fencedBy"));
    if (!List.of(allowed).containsAll(given)) {
      throw new IllegalArgumentException(
          call + " takes only these options: " + String.join(", ", allowed));
    }
  }

  WriteOptions with(String field, String value) {
    Map<String, String> more = new HashMap<>(fields);
    more.put(field, Objects.requireNonNull(value, field));
    return new WriteOptions(more, timeout, fence);
  }

  static String text(Duration ttl) {
    return positive("time to live", ttl).toSeconds() > MAX_MILLIS / 1000
        ? ttl.toSeconds() + "s"
        : ttl.toMillis() + "ms";
  }

  static Duration positive(String what, Duration time) {
    if (time.isNegative() || time.isZero()) {
      throw new IllegalArgumentException("the " + what + " must be more than 0");
    }
    return time;
  }
}
