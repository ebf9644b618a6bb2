package io.trefoil.cli.load;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Value;
import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/// Makes a record of each document of a file: its key is one of the fields, and its value is the
/// whole document as JSON. A document with the key of an earlier one is malformed.
abstract sealed class DocumentReader implements RecordSource permits CsvReader, JsonReader {

  /// Far more than a value may have. Without a limit, one document could fill the memory.
  private static final int MAX_DOCUMENT_CHARS = 2 * Value.MAX_BYTES;

  private final DocumentLayout layout;
  private final SeenKeys seen = new SeenKeys();

  /// The line on which the current document begins.
  long number;

  private long documentChars;

  DocumentReader(DocumentLayout layout) {
    this.layout = layout;
  }

  /// Sets [#number], and reads the next document; empty at the end.
  ///
  /// @throws IllegalArgumentException with the reason, if only this document is wrong
  abstract Optional<JsonNode> nextDocument() throws IOException;

  @Override
  public final Optional<RecordLine> next() throws IOException {
    documentChars = 0;
    try {
      Optional<JsonNode> document = nextDocument();
      return document.isEmpty() ? Optional.empty() : Optional.of(recordOf(document.get()));
    } catch (IllegalArgumentException e) {
      return Optional.of(new RecordLine.Malformed(number, String.valueOf(e.getMessage())));
    }
  }

  private RecordLine recordOf(JsonNode document) throws IOException {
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

  /// The text for [#nextDocument], which fails when one document is too large.
  final Reader limited(Reader file) {
    return new FilterReader(file) {
      @Override
      public int read(char[] text, int offset, int length) throws IOException {
        if (documentChars > MAX_DOCUMENT_CHARS) {
          throw new IOException(
              ("a row or document has more than %d MiB. In CSV, a closing quote may be missing. For an"
                      + " array inside a document, use jq -c '.FIELD[]' FILE | trefoil load -")
                  .formatted(MAX_DOCUMENT_CHARS >> 20));
        }
        int count = super.read(text, offset, length);
        documentChars += count;
        return count;
      }
    };
  }

  /// Jackson's message, without its advice for programmers.
  static String reasonOf(JsonProcessingException error) {
    return error
        .getOriginalMessage()
        .replaceFirst("(?s)(: enable `| \\((start marker|for \\w+ starting) at).*", "");
  }

  @Override
  public void close() throws IOException {
    seen.close();
  }
}
