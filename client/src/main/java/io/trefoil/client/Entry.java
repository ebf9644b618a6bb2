package io.trefoil.client;

import java.time.Instant;
import java.util.Optional;

/**
 * A key with its value, as it was read.
 *
 * @param version identifies the write that produced the value, for {@link WriteOptions#ifVersion}.
 *     It is opaque, and never reused
 * @param expires when the value expires, by the cluster's time; empty if it never does
 */
public record Entry(String key, Value value, String version, Optional<Instant> expires) {

  /** A copy of the value's bytes. */
  public byte[] bytes() {
    return value.bytes();
  }

  /** See {@link Value#text}. */
  public String text() {
    return value.textOf(key);
  }

  /** The media type of the value. */
  public String contentType() {
    return value.contentType();
  }
}
