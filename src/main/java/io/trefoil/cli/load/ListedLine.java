package io.trefoil.cli.load;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.console.OneLine;
import io.trefoil.core.model.Key;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The lines that `trefoil list --values` prints and `trefoil load` reads.
///
/// A line with a tab is a key and a value, byte for byte; it has no escapes, so any program can
/// write it. A record that such a line cannot hold is a JSON object, as in a listing over HTTP.
/// That has no tab, so neither can be taken for the other.
public final class ListedLine {

  private static final String DEFAULT_TYPE = "application/octet-stream";
  private static final List<String> FIELDS =
      List.of("key", "value", "base64", "contentType", "expires");

  /// Fields of a listing that are ignored, because the store that takes the record derives them.
  private static final List<String> DERIVED = List.of("version", "size");

  private static final String FOR_DOCUMENTS = "; for documents, add --format json --key FIELD";

  private ListedLine() {}

  /// The line for a key of a listing with values.
  public static String of(ObjectNode listed) {
    String key = listed.path("key").asText();
    String value = listed.path("value").asText();
    boolean fits =
        listed.has("value")
            && !listed.has("expires")
            && listed.path("contentType").asText().equals(DEFAULT_TYPE)
            && OneLine.isPlain(key + value);
    return fits ? key + "\t" + value : OneLine.json(listed.deepCopy().retain(FIELDS));
  }

  /// Reads a line of JSON.
  ///
  /// @throws IllegalArgumentException with the reason, if it is not a whole record
  static RecordLine.Entry parse(long number, String line) {
    try {
      JsonNode json = OneLine.parseJson(line);
      requireRecord(json);
      return new RecordLine.Entry(
          number,
          new Key(json.get("key").asText()),
          valueOf(json),
          Optional.ofNullable(json.path("contentType").textValue()),
          Optional.ofNullable(json.path("expires").textValue())
              .map(text -> Instant.ofEpochMilli(Instant.parse(text).toEpochMilli())),
          List.of());
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(
          "the line has no tab, and is not valid JSON: " + DocumentReader.reasonOf(e), e);
    } catch (DateTimeParseException | ArithmeticException e) {
      throw new IllegalArgumentException("'expires' is not a time like 2030-01-31T12:00:00Z", e);
    }
  }

  private static void requireRecord(JsonNode json) {
    if (!json.hasNonNull("key")) {
      throw new IllegalArgumentException(withoutKey(json));
    }
    json.forEachEntry(
        (name, value) -> {
          if (!FIELDS.contains(name) && !DERIVED.contains(name)) {
            throw new IllegalArgumentException(
                "the field '"
                    + OneLine.of(name)
                    + "' cannot be loaded; a record has "
                    + FIELDS
                    + FOR_DOCUMENTS);
          }
          if (FIELDS.contains(name) && !value.isTextual() && !value.isNull()) {
            throw new IllegalArgumentException("'" + name + "' is not a string");
          }
        });
  }

  private static String withoutKey(JsonNode json) {
    if (json.has("prefix")) {
      return "the keys under " + json.get("prefix") + " are missing; list without --delimiter";
    }
    if (json.has("keys")) {
      return "this is a page of a listing; ask for application/x-ndjson, with one key per line";
    }
    return Stream.of("unavailable", "next", "problem", "detail").anyMatch(json::hasNonNull)
        ? "the listing is not complete: " + OneLine.json(json)
        : "the record has no key" + FOR_DOCUMENTS;
  }

  private static byte[] valueOf(JsonNode json) {
    String text = json.path("value").textValue();
    String base64 = json.path("base64").textValue();
    if ((text == null) == (base64 == null)) {
      throw new IllegalArgumentException(
          text == null
              ? "the record has no value; list with --values"
              : "the record has both 'value' and 'base64'");
    }
    if (text != null && !StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
      throw new IllegalArgumentException(
          "the value has an unpaired surrogate, which UTF-8 has not");
    }
    try {
      return text == null
          ? Base64.getDecoder().decode(base64)
          : text.getBytes(StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("'base64' is not Base64", e);
    }
  }
}
