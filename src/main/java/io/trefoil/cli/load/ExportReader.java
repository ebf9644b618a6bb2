package io.trefoil.cli.load;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.trefoil.cli.console.OneLine;
import io.trefoil.core.model.Key;
import java.io.IOException;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Reads the records that another store exported as JSON. Only one value is in memory.
///
/// Consul writes `[{"key": TEXT, "value": BASE64, …}, …]`, and null for an empty value. etcd writes
/// `{"kvs": [{"key": BASE64, "value": BASE64, …}, …], …}`, and leaves an empty value out. Several
/// exports may follow each other, such as the pages of a large one. A key that occurs again is
/// reported, because records are written in any order.
public final class ExportReader implements RecordSource {

  private static final String NO_LIST = "there is no list of records";

  /// The record itself, and etcd's versions of it: a record that is loaded gets a new version.
  private static final Set<String> KNOWN =
      Set.of("key", "value", "create_revision", "mod_revision", "version");

  /// The fields of a document of etcd.
  private static final Set<String> OF_A_PAGE = Set.of("header", "kvs", "more", "count");

  /// How many fields of another document an error shows.
  private static final int MAX_QUOTED = 3;

  /// The values, as JSON, of a field that is not in use.
  private static final Set<String> UNSET = Set.of("null", "0", "\"0\"", "\"\"", "\"default\"");

  private final FileFormat format;
  private final JsonParser parser;
  private final SeenKeys seen = new SeenKeys();
  private long number;

  /// Whether the last document says that etcd has more keys than it sent.
  private boolean hasMore;

  /// Reads the beginning of a file.
  ///
  /// @throws IOException if the file does not have this format
  public ExportReader(Reader file, FileFormat format) throws IOException {
    this.format = format;
    this.parser =
        new ObjectMapper().createParser(file).enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);
    try {
      parser.nextToken();
      if (!enterList() && !enterNextList()) {
        throw malformed(NO_LIST + "; etcd writes none if no key matches, or with --count-only");
      }
    } catch (JsonProcessingException e) {
      throw malformed(DocumentReader.reasonOf(e));
    }
  }

  @Override
  public Optional<RecordLine> next() throws IOException {
    try {
      while (parser.nextToken() == JsonToken.END_ARRAY) {
        if (!enterNextList()) {
          requireLastPage();
          return Optional.empty();
        }
      }
      JsonNode record = parser.readValueAsTree();
      number++;
      return Optional.of(line(record));
    } catch (JsonEOFException e) {
      throw new IOException("the export is cut off after " + number + " records", e);
    } catch (JsonProcessingException e) {
      throw malformed("record " + (number + 1) + ": " + DocumentReader.reasonOf(e));
    }
  }

  private void requireLastPage() throws IOException {
    if (hasMore) {
      throw new IOException(
          "the export is not complete: etcd has more keys; export without --limit");
    }
  }

  /// Goes to the list of the next document that has one.
  ///
  /// @return whether there is one
  private boolean enterNextList() throws IOException {
    do {
      while (!parser.getParsingContext().inRoot()) {
        parser.nextToken();
        noteMore();
      }
      if (parser.nextToken() == null) {
        return false;
      }
    } while (!enterList());
    return true;
  }

  /// Goes from the beginning of a document to its list of records.
  ///
  /// @return whether it has one; etcd leaves an empty list out
  private boolean enterList() throws IOException {
    boolean isEtcd = format == FileFormat.ETCD;
    if (parser.currentToken() != (isEtcd ? JsonToken.START_OBJECT : JsonToken.START_ARRAY)) {
      throw malformed(NO_LIST);
    }
    hasMore = false;
    return !isEtcd || skipTo("kvs");
  }

  private void noteMore() throws IOException {
    hasMore |= parser.currentToken() == JsonToken.VALUE_TRUE && "more".equals(parser.currentName());
  }

  private RecordLine line(JsonNode json) throws IOException {
    if (!json.path("key").isTextual()) {
      return malformedRecord(
          json.has("Key")
              ? "the record is from Consul's HTTP API; use 'consul kv export'"
              : "the record has no key");
    }
    Optional<byte[]> value = valueOf(json.path("value"));
    if (value.isEmpty()) {
      return malformedRecord("the value is not text in Base64");
    }
    Key key;
    try {
      key = new Key(keyOf(json.path("key")));
    } catch (IllegalArgumentException e) {
      return malformedRecord("the key is not valid: " + e.getMessage());
    } catch (IOException _) {
      return malformedRecord("the key is not UTF-8 in Base64");
    }
    Optional<Long> before = seen.add(key, number);
    return before.isEmpty()
        ? new RecordLine.Entry(
            number, key, value.get(), Optional.empty(), Optional.empty(), lost(json))
        : malformedRecord("the key is the same as in record " + before.get());
  }

  /// Such as etcd's lease, or Consul's flags and namespace.
  private static List<String> lost(JsonNode record) {
    return record
        .propertyStream()
        .filter(
            field ->
                !KNOWN.contains(field.getKey()) && !UNSET.contains(field.getValue().toString()))
        .map(field -> OneLine.of(field.getKey()))
        .toList();
  }

  /// The bytes of a value; empty if it is not text in Base64.
  private static Optional<byte[]> valueOf(JsonNode value) {
    try {
      return value.isMissingNode() || value.isNull()
          ? Optional.of(new byte[0])
          : Optional.ofNullable(value.binaryValue());
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  private String keyOf(JsonNode key) throws IOException {
    return format == FileFormat.ETCD
        ? StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(key.binaryValue())).toString()
        : key.asText();
  }

  /// A document without the field must be an empty page, and not an error in the place of one.
  private boolean skipTo(String field) throws IOException {
    List<String> foreign = new ArrayList<>();
    while (parser.nextToken() == JsonToken.FIELD_NAME) {
      String name = parser.currentName();
      if (parser.nextToken() == JsonToken.START_ARRAY && name.equals(field)) {
        return true;
      }
      noteMore();
      if (!OF_A_PAGE.contains(name) && foreign.size() < MAX_QUOTED) {
        foreign.add(OneLine.of("%.200s".formatted(name + ": " + parser.getText())));
      }
      parser.skipChildren();
    }
    if (!foreign.isEmpty()) {
      throw malformed(NO_LIST + " in the document with " + String.join(", ", foreign));
    }
    return false;
  }

  private RecordLine malformedRecord(String reason) {
    return new RecordLine.Malformed(number, reason);
  }

  private IOException malformed(String what) {
    return new IOException(
        "the file is not an export of " + format + ": " + what + format.advice());
  }

  @Override
  public void close() throws IOException {
    parser.close();
    seen.close();
  }
}
