package io.trefoil.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A JSON document or a value inside it, with its exact text. Texts have one char for each byte of
 * UTF-8, because Jackson counts positions in bytes.
 */
final class JsonPart {
  /** Stands for a field or element that is not there. */
  static final JsonPart MISSING = new JsonPart("");

  private final String document;
  private int headStart;
  private int start;
  private int end;
  private long digest;
  private Map<String, JsonPart> fields = Map.of();

  /** Its name, if it is a field. */
  String name = "";

  /** Its fields or elements. */
  List<JsonPart> parts = List.of();

  /** The Java object that this JSON object or array was written from, if that is known. */
  @Nullable Object source;

  private JsonPart(String document) {
    this.document = document;
  }

  /**
   * @param sources the Java objects, by the position behind their opening bracket
   */
  static JsonPart parse(ObjectMapper mapper, byte[] json, Map<Integer, Object> sources)
      throws IOException {
    try (JsonParser parser = mapper.createParser(json)) {
      boolean isJson = mapper.getFactory().getFormatName().equals("JSON");
      if (!isJson || parser.nextToken() == null || tokenStart(parser) < 0) {
        throw new IOException(
            "only JSON in UTF-8 can be changed in place; use get, and put with ifVersion");
      }
      return new JsonPart(new String(json, ISO_8859_1)).read(parser, sources);
    }
  }

  private JsonPart read(JsonParser parser, Map<Integer, Object> sources) throws IOException {
    if (parser.hasToken(JsonToken.FIELD_NAME)) {
      name = parser.currentName();
      headStart = tokenStart(parser);
      parser.nextToken();
    }
    start = tokenStart(parser);
    if (parser.currentToken().isStructStart()) {
      source = sources.get(start + 1);
      parts = new ArrayList<>();
      while (!parser.nextToken().isStructEnd()) {
        parts.add(new JsonPart(document).read(parser, sources));
      }
    }
    parser.finishToken();
    end = (int) parser.currentLocation().getByteOffset();
    return this;
  }

  private static int tokenStart(JsonParser parser) {
    return (int) parser.currentTokenLocation().getByteOffset();
  }

  boolean isObject() {
    return document.startsWith("{", start);
  }

  boolean isArray() {
    return document.startsWith("[", start);
  }

  JsonPart field(String wanted) {
    if (fields.isEmpty() && isObject()) {
      fields = HashMap.newHashMap(parts.size());
      parts.forEach(part -> fields.put(part.name, part));
    }
    return fields.getOrDefault(wanted, MISSING);
  }

  JsonPart element(int index) {
    return index < parts.size() ? parts.get(index) : MISSING;
  }

  /** The text of a field before its value, such as {@code "name": }. */
  String head() {
    return document.substring(headStart, start);
  }

  String text() {
    return document.substring(start, end);
  }

  boolean hasTextOf(JsonPart other) {
    return end - start == other.end - other.start
        && document.regionMatches(start, other.document, other.start, end - start);
  }

  /** A hash of the content that ignores all order, because sets and maps have none. */
  long digest() {
    if (digest == 0) {
      digest = isObject() || isArray() ? document.charAt(start) : mix(0, text());
      parts.forEach(part -> digest += mix(part.digest(), part.name + ":"));
    }
    return digest;
  }

  private static long mix(long hash, String text) {
    for (int i = 0; i < text.length(); i++) {
      hash = (hash + text.charAt(i)) * 0x9E3779B97F4A7C15L;
      hash ^= hash >>> 32;
    }
    return hash;
  }
}
