package io.trefoil.client;

import java.time.Instant;
import java.util.Optional;

/**
 * A key with its value.
 *
 * @param version names the write that made the value, for {@link WriteOptions#ifVersion}. Do not
 *     rely on its form
 * @param expires when the value ends, by the cluster's time; empty for never
 */
public record Entry(String key, Value value, String version, Optional<Instant> expires) {

  /** A copy of the value's bytes. */
  public byte[] bytes() {
    return value.bytes();
  }

  /** The value, read as UTF-8. */
  public String text() {
    return value.text();
  }

  /** The media type of the value. */
  public String contentType() {
    return value.contentType();
  }
}
