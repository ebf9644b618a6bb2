package io.trefoil.cli.load;

import io.trefoil.core.model.Value;
import java.io.Closeable;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Reads rows of cells as spreadsheets write them (RFC 4180). It drops the spaces around a cell,
/// except within quotes, and skips rows whose cells are all empty. Jackson's parser would drop
/// control characters together with the spaces.
final class CsvRows implements Closeable {

  /// Far more than a value may have. Without a limit, one missing quote could fill the memory.
  private static final int MAX_ROW_CHARS = 2 * Value.MAX_BYTES;

  private static final int END = -1;

  private static final Pattern SPACES_AT_ENDS =
      Pattern.compile("^[\\h\\s]++|(?<![\\h\\s])[\\h\\s]++$");

  private final Reader text;
  private final char separator;
  private final char[] buffer = new char[1 << 13];
  private int position;
  private int limit;
  private int rowChars;
  private long line;
  private long nextLine;

  /// @param firstLine the number of the line at which the text begins
  CsvRows(Reader text, char separator, long firstLine) {
    this.text = text;
    this.separator = separator;
    nextLine = firstLine;
  }

  /// The cells of the next row; none at the end.
  List<String> next() throws IOException {
    while (peek() != END) {
      List<String> cells = row();
      if (cells.size() == 1 ? !cells.getFirst().matches("\t*") : width(cells) > 0) {
        return cells;
      }
    }
    return List.of();
  }

  private List<String> row() throws IOException {
    line = nextLine;
    rowChars = 0;
    // Where files were joined, a row begins with a byte order mark.
    skip('\uFEFF');
    List<String> cells = new ArrayList<>();
    do {
      cells.add(cell());
    } while (skip(separator));
    skip('\r');
    skip('\n');
    return cells;
  }

  private String cell() throws IOException {
    skipSpaces();
    if (skip('"')) {
      return quoted();
    }
    var cell = new StringBuilder();
    int length = 0;
    while (!isAtEndOfCell()) {
      char next = take();
      cell.append(next);
      length = next == ' ' ? length : cell.length();
    }
    return cell.substring(0, length);
  }

  private String quoted() throws IOException {
    var cell = new StringBuilder();
    while (!skip('"') || peek() == '"') {
      if (peek() == END) {
        throw new IOException("line %d has a wrong quote: it is never closed".formatted(line));
      }
      cell.append(take());
    }
    skipSpaces();
    if (!isAtEndOfCell()) {
      throw new IOException(
          "line %d has a wrong quote: within quotes, write a quote twice".formatted(line));
    }
    return cell.toString();
  }

  private void skipSpaces() throws IOException {
    while (peek() == ' ' && separator != ' ') {
      take();
    }
  }

  private boolean isAtEndOfCell() throws IOException {
    int next = peek();
    return next == separator || next == '\r' || next == '\n' || next == END;
  }

  private boolean skip(char expected) throws IOException {
    return peek() == expected && take() == expected;
  }

  /// The character that [#peek] has returned.
  private char take() throws IOException {
    if (++rowChars > MAX_ROW_CHARS) {
      throw new IOException(
          "line %d begins a row of more than 2 MiB; a closing quote may be missing"
              .formatted(line));
    }
    char taken = buffer[position++];
    nextLine += taken == '\n' || taken == '\r' && peek() != '\n' ? 1 : 0;
    return taken;
  }

  private int peek() throws IOException {
    if (position == limit) {
      position = 0;
      limit = Math.max(0, text.read(buffer));
    }
    return position < limit ? buffer[position] : END;
  }

  /// The line on which the last row began.
  long line() {
    return line;
  }

  /// The cells of a header as names: without spaces of any kind at their ends.
  static List<String> namesIn(List<String> cells) {
    return cells.stream().map(cell -> SPACES_AT_ENDS.matcher(cell).replaceAll("")).toList();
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
    text.close();
  }
}
