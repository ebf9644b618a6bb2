package io.trefoil.cli.load;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.csv.CsvFactory;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import io.trefoil.cli.console.OneLine;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// Reads CSV with a header (RFC 4180). A row becomes an object with a string for each column.
/// Numbers are not guessed, because that would change a postal code such as 00501.
final class CsvReader extends DocumentReader {

  private static final Pattern JSON = Pattern.compile("\\s*(\\[\\s*)?\\{");

  private final JsonParser parser;
  private final List<String> columns;
  private long nextLine = 1;

  /// Reads the header.
  ///
  /// @param head the beginning of the file, which `in` still has
  /// @throws IOException if it is malformed, or lacks the key's column
  CsvReader(InputStream in, String head, DocumentLayout layout) throws IOException {
    super(layout);
    if (JSON.matcher(head).lookingAt()) {
      throw new IOException("the file begins like JSON; if it is, use --format json");
    }
    parser =
        new CsvFactory()
            .createParser(new InputStreamReader(limited(in), StandardCharsets.ISO_8859_1));
    parser.setSchema(CsvSchema.emptySchema().withColumnSeparator(layout.separator()));
    try {
      columns = nextRow();
    } catch (JsonProcessingException e) {
      throw new IOException("the header is not CSV: %s; see --separator".formatted(reasonOf(e)), e);
    } catch (IllegalArgumentException e) {
      throw new IOException("the header cannot be read: " + e.getMessage(), e);
    }
    if (!columns.contains(layout.field())) {
      throw new IOException(
          "there is no column '%s' in the header %.300s%s"
              .formatted(layout.field(), OneLine.of(columns.toString()), advice()));
    }
    Set<String> names = new HashSet<>();
    for (String name : columns) {
      if (!names.add(name)) {
        throw new IOException(
            "two columns have the name '%s', so one would be lost; change the header"
                .formatted(OneLine.of(name)));
      }
    }
  }

  private String advice() {
    String first = columns.isEmpty() ? "" : columns.getFirst();
    return first.contains("\t")
        ? "; for tabs, use --separator tab"
        : first.contains(";") ? "; for semicolons, use --separator ';'" : "";
  }

  @Override
  Optional<JsonNode> nextDocument() throws IOException {
    List<String> cells = nextRow();
    if (cells.isEmpty()) {
      return Optional.empty();
    }
    if (cells.size() != columns.size()) {
      throw new IllegalArgumentException(
          "the row has %d columns, and the header has %d".formatted(cells.size(), columns.size()));
    }
    ObjectNode document = JsonNodeFactory.instance.objectNode();
    for (int i = 0; i < cells.size(); i++) {
      document.put(columns.get(i), cells.get(i));
    }
    return Optional.of(document);
  }

  /// The cells of the next row that is not an empty line; none at the end.
  private List<String> nextRow() throws IOException {
    List<String> cells = new ArrayList<>();
    while (cells.isEmpty() || cells.equals(List.of(""))) {
      cells.clear();
      number = nextLine++;
      if (parser.nextToken() == null) {
        return cells;
      }
      while (parser.nextToken() == JsonToken.VALUE_STRING) {
        cells.add(parser.getText());
        nextLine += cells.getLast().chars().filter(c -> c == '\n').count();
      }
    }
    return cells.stream().map(DocumentReader::utf8).toList();
  }

  @Override
  public void close() throws IOException {
    parser.close();
    super.close();
  }
}
