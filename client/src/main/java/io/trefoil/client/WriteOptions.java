package io.trefoil.client;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * How a write is done. Immutable: {@code
 * WriteOptions.defaults().ifAbsent().ttl(Duration.ofMinutes(5))}.
 */
public final class WriteOptions {

  /** A node reads ten digits, so longer times are written in seconds. */
  private static final long MAX_MILLIS = 9_999_999_999L;

  /** By their names in a batch. */
  final Map<String, String> fields;

  final Optional<Duration> timeout;

  private WriteOptions(Map<String, String> fields, Optional<Duration> timeout) {
    this.fields = fields;
    this.timeout = timeout;
  }

  /** No condition, no expiry, and the client's timeout. */
  public static WriteOptions defaults() {
    return new WriteOptions(Map.of(), Optional.empty());
  }

  /**
   * The value lives this long: 100 ms to 365 days. For an addition it counts only if the key is
   * new.
   */
  public WriteOptions ttl(Duration ttl) {
    return with("ttl", text(ttl));
  }

  /** Only if the key has this version. */
  public WriteOptions ifVersion(String version) {
    return with("ifMatch", version);
  }

  /** Only if the key has a value. */
  public WriteOptions ifPresent() {
    return with("ifMatch", "*");
  }

  /** Only if the key has no value. */
  public WriteOptions ifAbsent() {
    return with("ifNoneMatch", "*");
  }

  /**
   * Names the write with 1 to 64 printable ASCII characters. Calls with one name are one write
   * within the nodes' idempotency time (a minute). By default each call has a random name.
   */
  public WriteOptions idempotencyKey(String name) {
    return with("idempotencyKey", name);
  }

  /**
   * The time for the write with all its repetitions. In a batch, only the batch's timeout counts.
   */
  public WriteOptions timeout(Duration time) {
    return new WriteOptions(fields, Optional.of(positive("timeout", time)));
  }

  WriteOptions untimed() {
    return new WriteOptions(fields, Optional.empty());
  }

  private WriteOptions with(String field, String value) {
    Map<String, String> more = new HashMap<>(fields);
    more.put(field, Objects.requireNonNull(value, field));
    return new WriteOptions(more, timeout);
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
