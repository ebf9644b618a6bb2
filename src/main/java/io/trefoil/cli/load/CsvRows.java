package io.trefoil.cli.load;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.csv.CsvFactory;
import com.fasterxml.jackson.dataformat.csv.CsvParser;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import java.io.Closeable;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Reads rows of cells as spreadsheets write them (RFC 4180). It drops the spaces around a cell,
/// except within quotes, and skips rows whose cells are all empty.
final class CsvRows implements Closeable {

  private static final CsvFactory CSV = new CsvFactory().enable(CsvParser.Feature.TRIM_SPACES);

  private static final Pattern SPACES_AT_ENDS =
      Pattern.compile("^[\\h\\s]++|(?<![\\h\\s])[\\h\\s]++$");

  private final JsonParser parser;
  private long line;
  private long nextLine;

  /// @param firstLine the number of the line at which the text begins
  CsvRows(Reader text, char separator, long firstLine) throws IOException {
    parser = CSV.createParser(text);
    parser.setSchema(CsvSchema.emptySchema().withColumnSeparator(separator));
    nextLine = firstLine;
  }

  /// The cells of the next row; none at the end.
  List<String> next() throws IOException {
    List<String> cells = new ArrayList<>();
    try {
      while (width(cells) == 0) {
        cells.clear();
        line = nextLine++;
        if (parser.nextToken() == null) {
          break;
        }
        while (parser.nextToken() == JsonToken.VALUE_STRING) {
          cells.add(parser.getText());
          nextLine += cells.getLast().chars().filter(c -> c == '\n').count();
        }
      }
      return cells;
    } catch (JsonProcessingException e) {
      throw new IOException(
          "line %d has a wrong quote: %s".formatted(line, DocumentReader.reasonOf(e)), e);
    }
  }

  /// The line on which the last row began.
  long line() {
    return line;
  }

  /// A cell of a header as a name: without spaces of any kind at its ends.
  static String nameIn(String cell) {
    return SPACES_AT_ENDS.matcher(cell).replaceAll("");
  }

  /// The number of cells up to the last one that is not empty.
  static int width(List<String> cells) {
    int width = cells.size();
    while (width > 0 && cells.get(width - 1).isEmpty()) {
      width--;
    }
    return width;
  }

  @Override
  public void close() throws IOException {
    parser.close();
  }
}
