package io.trefoil.cli.load;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.trefoil.core.model.Key;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/// Makes a record of each document of a file: its key is one of the fields, and its value is the
/// whole document as JSON. A document with the key of an earlier one is malformed.
abstract sealed class DocumentReader implements RecordSource permits CsvReader, JsonReader {

  private final SeenKeys seen = new SeenKeys();

  /// The line on which the current document begins.
  long number;

  /// Sets [#number], and reads the next record; empty at the end.
  ///
  /// @throws IllegalArgumentException with the reason, if only this document is wrong
  abstract Optional<RecordLine> nextRecord() throws IOException;

  @Override
  public final Optional<RecordLine> next() throws IOException {
    try {
      return nextRecord();
    } catch (IllegalArgumentException e) {
      return Optional.of(new RecordLine.Malformed(number, String.valueOf(e.getMessage())));
    }
  }

  final RecordLine recordOf(JsonNode document, DocumentLayout layout) throws IOException {
    Key key = layout.keyOf(document);
    String json = document.toString();
    if (!StandardCharsets.UTF_8.newEncoder().canEncode(json)) {
      throw new IllegalArgumentException("the document has one half of a character");
    }
    Optional<Long> before = seen.add(key, number);
    return before.isPresent()
        ? new RecordLine.Malformed(number, "the key is the same as on line " + before.get())
        : new RecordLine.Entry(
            number,
            key,
            json.getBytes(StandardCharsets.UTF_8),
            Optional.of("application/json"),
            Optional.empty(),
            List.of());
  }

  /// Jackson's message, without its advice for programmers.
  static String reasonOf(JsonProcessingException error) {
    return error
        .getOriginalMessage()
        .replaceFirst(
            "(?s)(: enable `|: maybe a \\(non-standard| \\((start marker|for \\w+ starting) at).*",
            "");
  }

  @Override
  public void close() throws IOException {
    seen.close();
  }
}
