package io.trefoil.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.trefoil.client.http.Json;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import org.apache.hc.core5.http.ContentType;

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
   * Text with a media type, in the charset that this names, or else in UTF-8.
   *
   * @throws IllegalArgumentException if the charset is unknown, or cannot encode the text
   */
  public static Value of(String text, String contentType) {
    Charset charset = charset(contentType);
    byte[] bytes = text.getBytes(charset);
    if (!new String(bytes, charset).equals(text)) {
      throw new IllegalArgumentException(
          "a text has half of a surrogate pair, or a character that " + charset + " lacks");
    }
    return new Value(bytes, contentType);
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

  /**
   * The bytes as text, in the charset that the media type names, or else in UTF-8.
   *
   * @throws MalformedValueException if they are not such text
   */
  public String text() {
    return textOf("");
  }

  String textOf(String key) {
    try {
      return decoded();
    } catch (IOException e) {
      throw new MalformedValueException(key, "read", String.class, e);
    }
  }

  String decoded() throws IOException {
    Charset charset = knownCharset();
    try {
      return charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      throw new IOException("it is not text in " + charset + "; read its bytes instead", e);
    }
  }

  /** Another text with this media type. */
  Value withText(String text) throws IOException {
    try {
      return of(text, contentType);
    } catch (IllegalArgumentException e) {
      throw new IOException("the charset of " + contentType + " lacks a character of the text", e);
    }
  }

  private Charset knownCharset() throws IOException {
    try {
      return charset(contentType);
    } catch (IllegalArgumentException e) {
      throw new IOException("Java does not know the charset of " + contentType, e);
    }
  }

  private static Charset charset(String contentType) {
    return ContentType.getCharset(ContentType.parse(contentType), UTF_8);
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
