package io.trefoil.redis.collection;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.KeyType;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;

/// The stored form of all collections: a JSON array of elements, or of pairs of them. An element is
/// a string, or `{"base64":"..."}` if it is binary. So HTTP clients can read and write collections
/// without a library. The console reads them by the same rules, in `collection.js`.
final class CollectionJson {
  private static final String BASE64 = "base64";
  private static final JsonFactory JSON =
      JsonFactory.builder().disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES).build();

  private CollectionJson() {}

  /// The elements in their order; of pairs, first, second, first, second.
  static List<Bytes> read(KeyType type, byte[] json) {
    try (JsonParser parser =
        JSON.createParser(UTF_8.newDecoder().decode(ByteBuffer.wrap(json)).toString())) {
      List<Bytes> elements = new ArrayList<>();
      expect(parser.nextToken() == JsonToken.START_ARRAY);
      while (parser.nextToken() != JsonToken.END_ARRAY) {
        if (hasPairs(type)) {
          expect(parser.hasToken(JsonToken.START_ARRAY));
          elements.add(readElement(parser, parser.nextToken()));
          elements.add(readElement(parser, parser.nextToken()));
          expect(parser.nextToken() == JsonToken.END_ARRAY);
        } else {
          elements.add(readElement(parser, parser.currentToken()));
        }
      }
      expect(parser.nextToken() == null && !elements.isEmpty());
      return elements;
    } catch (IOException | IllegalArgumentException _) {
      throw malformed(
          type,
          "it is not a JSON array of one or more "
              + (hasPairs(type) ? "pairs of " : "")
              + "strings");
    }
  }

  private static Bytes readElement(JsonParser parser, JsonToken first) throws IOException {
    if (first == JsonToken.VALUE_STRING) {
      String text = parser.getText();
      Bytes element = Bytes.of(text);
      // Half a surrogate pair becomes a question mark.
      expect(element.text().equals(text));
      return element;
    }
    expect(first == JsonToken.START_OBJECT && BASE64.equals(parser.nextFieldName()));
    expect(parser.nextToken() == JsonToken.VALUE_STRING);
    Bytes element = Bytes.of(Base64.getDecoder().decode(parser.getText()));
    expect(parser.nextToken() == JsonToken.END_OBJECT);
    return element;
  }

  private static void expect(boolean isMet) throws IOException {
    if (!isMet) {
      throw new IOException("not the shape of a collection");
    }
  }

  /// The error for a value that an HTTP client wrote wrongly.
  static CommandException malformed(KeyType type, String why) {
    return new CommandException(
        "ERR the stored "
            + type.label()
            + " is malformed: "
            + why
            + ". Replace it, or delete the key");
  }

  /// The result of [#write].
  ///
  /// @param offsets where each element or pair begins in `json`, with the bracket or comma before
  ///   it; and last, where the closing bracket is
  /// @param newBytes how much was not copied from the earlier result
  record Encoding(List<Bytes> elements, byte[] json, int[] offsets, int newBytes) {
    static final Encoding NONE = new Encoding(List.of(), new byte[0], new int[1], 0);

    /// Whether its entry `own` consists of the very same objects as entry `index` of some elements.
    @SuppressWarnings("ReferenceEquality") // Comparing contents would cost as much as writing them.
    private boolean has(int own, List<Bytes> others, int index, int width) {
      return own * width < elements.size()
          && elements.get(own * width) == others.get(index * width)
          && elements.get(own * width + width - 1) == others.get(index * width + width - 1);
    }
  }

  /// The inverse of [#read]. Most commands change one entry, so the runs of entries that an earlier
  /// result has too are copied from there.
  ///
  /// @param bytes the expected size
  static Encoding write(KeyType type, List<Bytes> elements, int bytes, Encoding earlier) {
    int width = hasPairs(type) ? 2 : 1;
    int entries = elements.size() / width;
    int[] offsets = new int[entries + 1];
    int copied = 0;
    ByteArrayOutputStream out = new ByteArrayOutputStream(bytes);
    try (JsonGenerator json = JSON.createGenerator(out).setRootValueSeparator(null)) {
      int old = 0;
      for (int next = 0; next < entries; ) {
        boolean isOneRemoved =
            !earlier.has(old, elements, next, width) && earlier.has(old + 1, elements, next, width);
        old += isOneRemoved ? 1 : 0;
        int from = earlier.offsets[old];
        int at = out.size();
        while (next < entries && earlier.has(old, elements, next, width)) {
          offsets[next++] = at + earlier.offsets[old++] - from;
        }
        out.write(at == 0 ? '[' : ',');
        int run = earlier.offsets[old] - from;
        if (run > 0) {
          out.write(earlier.json, from + 1, run - 1);
          copied += run;
        } else {
          writeEntry(json, elements.subList(next * width, next * width + width));
          offsets[next++] = at;
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    offsets[entries] = out.size();
    out.write(']');
    return new Encoding(new ArrayList<>(elements), out.toByteArray(), offsets, out.size() - copied);
  }

  private static void writeEntry(JsonGenerator json, List<Bytes> entry) throws IOException {
    if (entry.size() == 1) {
      writeElement(json, entry.getFirst());
    } else {
      json.writeStartArray();
      writeElement(json, entry.getFirst());
      writeElement(json, entry.getLast());
      json.writeEndArray();
    }
    json.flush();
  }

  private static void writeElement(JsonGenerator json, Bytes element) throws IOException {
    if (escapes(element) >= 0) {
      json.writeUTF8String(element.array(), 0, element.length());
    } else {
      json.writeStartObject();
      json.writeBinaryField(BASE64, element.array());
      json.writeEndObject();
    }
  }

  /// The bytes that [#write] needs for these elements. A whole collection has one byte more.
  static long size(KeyType type, Collection<Bytes> elements) {
    // Each has a comma, and in a pair one of the brackets.
    long size = elements.size() * (hasPairs(type) ? 2L : 1L);
    for (Bytes element : elements) {
      int escapes = escapes(element);
      size +=
          escapes >= 0
              ? 2 + element.length() + escapes
              : "{'base64':''}".length() + 4 * Math.ceilDiv(element.length(), 3);
    }
    return size;
  }

  /// How many backslashes a text needs; -1 if it is not UTF-8, or has unusual control characters.
  private static int escapes(Bytes element) {
    int escapes = 0;
    boolean isAscii = true;
    for (byte each : element.array()) {
      if (each < 0) {
        isAscii = false;
      } else if (each == '"' || each == '\\' || each == '\t' || each == '\n' || each == '\r') {
        escapes++;
      } else if (Character.isISOControl(each)) {
        return -1;
      }
    }
    return isAscii || Bytes.of(element.text()).equals(element) ? escapes : -1;
  }

  static boolean hasPairs(KeyType type) {
    return type == KeyType.HASH || type == KeyType.ZSET;
  }
}
