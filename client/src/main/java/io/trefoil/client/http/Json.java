package io.trefoil.client.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SequenceWriter;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/**
 * Reads and writes the JSON of the HTTP API. The mapper lives in this class so that it is created
 * only when needed: creating it is slow, and simple reads and writes use no JSON.
 */
public final class Json {
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final ObjectWriter LINES = MAPPER.writer().withRootValueSeparator("\n");

  private Json() {}

  /** The document; a missing node if the bytes are no JSON. */
  static JsonNode parse(byte[] bytes) {
    try {
      return MAPPER.readTree(bytes);
    } catch (IOException e) {
      return MissingNode.getInstance();
    }
  }

  static byte[] bytes(JsonNode document) {
    try {
      return MAPPER.writeValueAsBytes(document);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** One document on each line. */
  static byte[] lines(List<? extends JsonNode> documents) {
    var lines = new ByteArrayOutputStream(256 * documents.size());
    try (SequenceWriter writer = LINES.writeValues(lines)) {
      writer.writeAll(documents);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return lines.toByteArray();
  }

  /** Whether a document has the field {@code value} or {@code base64}. */
  public static boolean hasValue(JsonNode document) {
    return document.has("value") || document.has("base64");
  }

  /**
   * The bytes in the field {@code value} or {@code base64}; an empty array if the document has
   * neither.
   */
  public static byte[] value(JsonNode document) {
    return document.has("base64")
        ? Base64.getDecoder().decode(document.get("base64").asText())
        : document.path("value").asText().getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Adds a value to a document, and returns the document. UTF-8 text goes into the field {@code
   * value}. Other bytes go into {@code base64}, and so does text with control characters other than
   * tabs and line breaks, each of which would take six characters in JSON.
   */
  public static ObjectNode putValue(ObjectNode document, byte[] value) {
    try {
      String text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(value)).toString();
      boolean isLong = text.chars().anyMatch(c -> c < ' ' && c != '\n' && c != '\t' && c != '\r');
      return isLong ? document.put("base64", value) : document.put("value", text);
    } catch (CharacterCodingException e) {
      return document.put("base64", value);
    }
  }
}
