package io.trefoil.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.trefoil.client.http.Json;
import io.trefoil.client.http.KeyPath;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;

/**
 * A value: bytes and their media type. Immutable, and compared by content.
 *
 * @param bytes may be empty. By default, nodes accept up to 1 MiB
 * @param contentType printable ASCII, such as {@code application/json}
 */
public record Value(byte[] bytes, String contentType) {
  static final String BINARY = "application/octet-stream";

  /** Copies the bytes. */
  public Value {
    bytes = bytes.clone();
    Objects.requireNonNull(contentType, "contentType");
  }

  /**
   * Text, as {@code text/plain} in UTF-8.
   *
   * @throws IllegalArgumentException if the text has an unpaired surrogate, which UTF-8 cannot
   *     encode
   */
  public static Value of(String text) {
    return of(text, "text/plain; charset=utf-8");
  }

  /**
   * Text in UTF-8, with a media type.
   *
   * @throws IllegalArgumentException if the text has an unpaired surrogate, which UTF-8 cannot
   *     encode
   */
  public static Value of(String text, String contentType) {
    return new Value(KeyPath.utf8(text), contentType);
  }

  /** Bytes, as {@code application/octet-stream}. */
  public static Value of(byte[] bytes) {
    return new Value(bytes, BINARY);
  }

  /** Bytes with a media type. */
  public static Value of(byte[] bytes, String contentType) {
    return new Value(bytes, contentType);
  }

  static Optional<Value> in(JsonNode json) {
    return Json.hasValue(json)
        ? Optional.of(of(Json.value(json), json.path("contentType").asText(BINARY)))
        : Optional.empty();
  }

  /** A copy of the bytes. */
  @Override
  public byte[] bytes() {
    return bytes.clone();
  }

  /** The number of bytes. */
  public int size() {
    return bytes.length;
  }

  /** The bytes decoded as UTF-8, whatever the media type. Invalid sequences become U+FFFD. */
  public String text() {
    return new String(bytes, StandardCharsets.UTF_8);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Value value
        && Arrays.equals(bytes, value.bytes)
        && contentType.equals(value.contentType);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bytes);
  }

  @Override
  public String toString() {
    return bytes.length + " bytes of " + contentType;
  }
}
