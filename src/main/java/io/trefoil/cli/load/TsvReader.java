package io.trefoil.cli.load;

import io.trefoil.core.model.Key;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Reads records from text. Each line is a key, a tab, and the value: all up to the end of the
/// line. Or it is JSON without a tab; see [ListedLine]. Every other line that is not empty is
/// returned as malformed, with its number. So is a line with the key of an earlier line, because
/// records are written in any order, and either value could remain.
public final class TsvReader implements RecordSource {

  private static final int BUFFER = 1 << 16;

  /// The last line of a complete listing over HTTP.
  private static final String END_OF_LISTING = "{\"next\":null}";

  private static final Pattern CONSUL = Pattern.compile("\\[\\s*($|\\{)");
  private static final Pattern ETCD = Pattern.compile("\\{\\s*($|\"(header|kvs)\")");

  /// Spaces before a tab are a key, so such a line is not empty.
  private static final Pattern EMPTY = Pattern.compile("\\t*| *");

  private final Reader in;

  /// Present if a spreadsheet wrote the file.
  private final Optional<CsvRows> rows;

  private final SeenKeys seen = new SeenKeys();
  private final StringBuilder line = new StringBuilder();
  private final char[] buffer = new char[BUFFER];
  private int position;
  private int limit;
  private long number;
  private boolean isCutOff;

  /// A reader that starts at the beginning of a line.
  ///
  /// @param skipped how many lines of the file stand above that one
  /// @param isText whether the key and the value are cells of a spreadsheet; see [CsvRows]
  public TsvReader(Reader in, int skipped, boolean isText) {
    this.in = in;
    this.number = skipped;
    this.rows = isText ? Optional.of(new CsvRows(in, '\t', skipped + 1)) : Optional.empty();
  }

  @Override
  public Optional<RecordLine> next() throws IOException {
    List<String> cells;
    do {
      cells = rows.isPresent() ? nextRow(rows.get()) : nextLine();
    } while (cells.equals(List.of(END_OF_LISTING)));
    return cells.isEmpty() ? Optional.empty() : Optional.of(parse(cells));
  }

  /// Drops the byte order mark that a line has where files were joined.
  static String withoutMark(String line) {
    return line.startsWith("\uFEFF") ? line.substring(1) : line;
  }

  /// The text before the first tab, and the value if there is a tab; nothing at the end.
  private List<String> nextRow(CsvRows spreadsheet) throws IOException {
    List<String> cells = spreadsheet.next();
    number = spreadsheet.line();
    return cells.size() < 2
        ? cells
        : List.of(cells.getFirst(), String.join("\t", cells.subList(1, CsvRows.width(cells))));
  }

  /// The same as [#nextRow] for a line without quoting.
  private List<String> nextLine() throws IOException {
    do {
      line.setLength(0);
      if (!hasInput()) {
        return List.of();
      }
      isCutOff = true;
      while (isCutOff && hasInput()) {
        isCutOff = !takeToLineFeed();
      }
      number++;
      if (!line.isEmpty() && line.charAt(line.length() - 1) == '\r') {
        line.setLength(line.length() - 1);
      }
    } while (EMPTY.matcher(line).matches());
    if (number == 1 && isCutOff && line.indexOf("\r") >= 0) {
      throw new IOException("line 1 has carriage returns; if they end the lines, add --text");
    }
    return List.of(line.toString().split("\t", 2));
  }

  /// Refills the buffer if it is used up.
  private boolean hasInput() throws IOException {
    if (position == limit) {
      position = 0;
      limit = Math.max(0, in.read(buffer));
    }
    return position < limit;
  }

  /// Moves the buffer's characters up to the next line feed into the line.
  ///
  /// @return whether there was a line feed
  private boolean takeToLineFeed() {
    int end = position;
    while (end < limit && buffer[end] != '\n') {
      end++;
    }
    line.append(buffer, position, end - position);
    position = Math.min(end + 1, limit);
    return end < limit;
  }

  @Override
  public void close() throws IOException {
    in.close();
    seen.close();
  }

  private RecordLine parse(List<String> cells) throws IOException {
    String first = withoutMark(cells.getFirst());
    try {
      RecordLine.Entry entry =
          cells.size() == 1
              ? withoutTab(first)
              : new RecordLine.Entry(
                  number, new Key(first), cells.getLast().getBytes(StandardCharsets.UTF_8));
      return seen.add(entry.key(), number)
          .map(before -> malformed("the key is the same as on line " + before))
          .orElse(entry);
    } catch (IllegalArgumentException e) {
      return malformed(e.getMessage());
    }
  }

  private RecordLine.Entry withoutTab(String text) throws IOException {
    if (number == 1) {
      refuseExport(text, CONSUL, FileFormat.CONSUL);
      refuseExport(text, ETCD, FileFormat.ETCD);
      if (!text.startsWith("{") && (text.contains(",") || text.contains(";"))) {
        throw new IOException("the first line has no tab; for CSV, add --format csv --key COLUMN");
      }
    }
    if (text.codePoints().count() == 1 && isCutOff) {
      throw new IllegalArgumentException("the file ends within a line, so it is not complete");
    }
    if (!text.startsWith("{")) {
      throw new IllegalArgumentException("there is no tab after the key");
    }
    return ListedLine.parse(number, text);
  }

  private static void refuseExport(String line, Pattern beginning, FileFormat format)
      throws IOException {
    if (beginning.matcher(line).lookingAt()) {
      throw new IOException(
          "the file begins like an export of %s; if it is one, add --format %1$s; for other JSON, add --format json --key FIELD"
              .formatted(format));
    }
  }

  private RecordLine malformed(String reason) {
    return new RecordLine.Malformed(number, reason);
  }
}
