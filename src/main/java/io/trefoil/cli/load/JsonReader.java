package io.trefoil.cli.load;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.trefoil.core.model.Value;
import java.io.BufferedReader;
import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads JSON documents. Their numbers keep all digits.
abstract sealed class JsonReader extends DocumentReader {

  private static final ObjectMapper JSON =
      JsonMapper.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
          .build();

  private static final Pattern FIRST_LINE = Pattern.compile("\\s*+(\\{[^\\r\\n]*+)[\\r\\n]");

  /// Far more than a value may have. Without a limit, one document could fill the memory.
  private static final int MAX_DOCUMENT_CHARS = 2 * Value.MAX_BYTES;

  private final DocumentLayout layout;
  private long documentChars;

  private JsonReader(DocumentLayout layout) {
    this.layout = layout;
  }

  /// @param head the beginning of the file, which `in` still has
  /// @throws IOException if the file does not begin like JSON
  static JsonReader of(Reader in, String head, DocumentLayout layout) throws IOException {
    if (head.stripLeading().startsWith("[") || outlastsItsLine(head)) {
      return new Whole(in, layout);
    }
    if (!head.stripLeading().startsWith("{")) {
      throw new IOException(
          "line %d does not begin like JSON; for CSV, use --format csv"
              .formatted(1 + head.lines().takeWhile(String::isBlank).count()));
    }
    return new Lines(in, layout);
  }

  /// Whether the first document goes on in the next line.
  private static boolean outlastsItsLine(String head) throws IOException {
    Matcher line = FIRST_LINE.matcher(head);
    if (!line.lookingAt()) {
      return false;
    }
    try {
      var _ = JSON.readTree(line.group(1));
      return false;
    } catch (JsonProcessingException e) {
      // Only some of Jackson's errors for an early end have a type of their own.
      return e.getOriginalMessage().startsWith("Unexpected end-of-input");
    }
  }

  /// Sets [#number], and reads the next document; empty at the end.
  abstract Optional<JsonNode> nextDocument() throws IOException;

  @Override
  final Optional<RecordLine> nextRecord() throws IOException {
    documentChars = 0;
    Optional<JsonNode> document = nextDocument();
    return document.isEmpty() ? Optional.empty() : Optional.of(recordOf(document.get(), layout));
  }

  /// The text for [#nextDocument], which fails when one document is too large.
  final Reader limited(Reader file) {
    return new FilterReader(file) {
      @Override
      public int read(char[] text, int offset, int length) throws IOException {
        if (documentChars > MAX_DOCUMENT_CHARS) {
          throw new IOException(
              "a document has more than 2 MiB" + DocumentLayout.forArray("FIELD"));
        }
        int count = super.read(text, offset, length);
        documentChars += count;
        return count;
      }
    };
  }

  /// One document in each line. After an error of syntax it goes on with the next line.
  private static final class Lines extends JsonReader {
    private final BufferedReader lines;

    Lines(Reader in, DocumentLayout layout) {
      super(layout);
      lines = new BufferedReader(limited(in));
    }

    @Override
    Optional<JsonNode> nextDocument() throws IOException {
      String line;
      do {
        line = lines.readLine();
        number++;
      } while (line != null && line.isBlank());
      try {
        return line == null
            ? Optional.empty()
            : Optional.of(
                JSON.reader(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .readTree(TsvReader.withoutMark(line)));
      } catch (JsonProcessingException e) {
        throw new IllegalArgumentException("the line is not JSON: " + reasonOf(e), e);
      }
    }

    @Override
    public void close() throws IOException {
      lines.close();
      super.close();
    }
  }

  /// Arrays of documents, or documents of several lines. An error of syntax ends the file.
  private static final class Whole extends JsonReader {
    private final JsonParser parser;

    Whole(Reader in, DocumentLayout layout) throws IOException {
      super(layout);
      parser = JSON.createParser(limited(in));
    }

    /// Documents that share a line get the numbers of the next lines, because a number identifies
    /// its record when a load is continued.
    @Override
    Optional<JsonNode> nextDocument() throws IOException {
      number++;
      try {
        JsonToken token;
        do {
          token = parser.nextToken();
        } while (token == JsonToken.END_ARRAY
            || token == JsonToken.START_ARRAY && parser.getParsingContext().getParent().inRoot());
        number = Math.max(number, parser.currentTokenLocation().getLineNr());
        return token == null ? Optional.empty() : Optional.of(JSON.readTree(parser));
      } catch (JsonProcessingException e) {
        throw new IOException(
            "line %d is not JSON: %s".formatted(parser.currentLocation().getLineNr(), reasonOf(e)),
            e);
      }
    }

    @Override
    public void close() throws IOException {
      parser.close();
      super.close();
    }
  }
}
