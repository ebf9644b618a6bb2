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
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.util.Optional;
import java.util.regex.Pattern;

/// Reads JSON documents. Their numbers keep all digits.
abstract sealed class JsonReader extends DocumentReader {

  private static final ObjectMapper JSON =
      JsonMapper.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
          .build();

  /// The beginning of an array, or of an indented document.
  private static final Pattern NOT_IN_LINES = Pattern.compile("\\s*(\\[|\\{\\s*[\\r\\n])");

  private JsonReader(DocumentLayout layout) {
    super(layout);
  }

  /// @param head the beginning of the file, which `in` still has
  /// @throws IOException if the file does not begin like JSON
  static JsonReader of(Reader in, String head, DocumentLayout layout) throws IOException {
    if (NOT_IN_LINES.matcher(head).lookingAt()) {
      return new Whole(in, layout);
    }
    if (!head.stripLeading().startsWith("{")) {
      throw new IOException(
          "line %d does not begin like JSON; for CSV, use --format csv"
              .formatted(1 + head.lines().takeWhile(String::isBlank).count()));
    }
    return new Lines(in, layout);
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

  /// Arrays of documents, or indented documents. An error of syntax ends the file.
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
