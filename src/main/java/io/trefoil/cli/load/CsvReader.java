package io.trefoil.cli.load;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.console.Doubts;
import java.io.IOException;
import java.io.Reader;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// Reads CSV with a header. A row becomes an object with a string for each column, under the name
/// that the header has. Numbers are not guessed, because that would change a postal code such as
/// 00501.
final class CsvReader extends DocumentReader {

  private static final Pattern JSON = Pattern.compile("\\s*(\\[\\s*)?\\{");
  private static final Pattern TOTAL = Pattern.compile("(?i)(grand )?totals?:?|sum:?");

  private final CsvRows rows;
  private final DocumentLayout layout;
  private final Doubts doubts;

  /// The names of the columns; empty text for a column without a name.
  private final List<String> columns;

  /// What any row with the same names has, whatever their order and letter case.
  private final List<String> sortedNames;

  /// The next row, if it has been read already.
  private List<String> ahead = List.of();

  /// The last line that has looked like a header.
  private long doubted;

  /// Reads the header.
  ///
  /// @param head the beginning of the file, which `in` still has
  /// @throws IOException if it is malformed, or lacks the key's column
  CsvReader(Reader in, String head, DocumentLayout layout, Doubts doubts) throws IOException {
    if (JSON.matcher(head).lookingAt()) {
      throw new IOException("the file begins like JSON; if it is, use --format json");
    }
    CsvHeader header = CsvHeader.in(head, layout);
    this.layout = DocumentLayout.of(header.keyColumn(layout.field()));
    this.doubts = doubts;
    var _ = in.skip(header.offset());
    rows = new CsvRows(in, header.separator(), header.line());
    columns = CsvRows.namesIn(rows.next());
    sortedNames = sorted(columns);
  }

  @Override
  Optional<RecordLine> nextRecord() throws IOException {
    List<String> cells = ahead.isEmpty() ? rows.next() : ahead;
    ahead = List.of();
    number = rows.line();
    if (cells.isEmpty()) {
      return Optional.empty();
    }
    if (isHeader(cells)) {
      return Optional.of(new RecordLine.Skipped(number, "it repeats the header"));
    }
    JsonNode document = documentOf(cells);
    String key = document.path(layout.field()).asText();
    if (key.equalsIgnoreCase(layout.field())) {
      doubtHeader();
    }
    if (TOTAL.matcher(key).matches() && isLastRow()) {
      doubts.raise("line %d looks like a total".formatted(number), "remove it");
    }
    return Optional.of(recordOf(document, layout));
  }

  /// Files that were joined repeat their header. A row with its names in another order or case may
  /// be a header too, or a record. So may any such row if there is only one column.
  private boolean isHeader(List<String> cells) throws IOException {
    // Nearly all rows end here, without the cost of sorting.
    if (!sortedNames.containsAll(sorted(CsvRows.namesIn(cells.subList(0, 1))))) {
      return false;
    }
    List<String> names = CsvRows.namesIn(cells);
    if (sortedNames.size() > 1 && named(names).equals(named(columns))) {
      return true;
    }
    if (sorted(names).equals(sortedNames)) {
      doubtHeader();
    }
    return false;
  }

  private void doubtHeader() throws IOException {
    if (doubted != number) {
      doubted = number;
      doubts.raise(
          "line %d looks like a second header".formatted(number),
          "if it is one, load each part as a file of its own");
    }
  }

  private static List<String> named(List<String> names) {
    return names.subList(0, CsvRows.width(names));
  }

  private static List<String> sorted(List<String> names) {
    return names.stream()
        .filter(name -> !name.isEmpty())
        .map(name -> name.toLowerCase(Locale.ROOT))
        .sorted()
        .toList();
  }

  private boolean isLastRow() throws IOException {
    ahead = rows.next();
    return ahead.isEmpty();
  }

  private JsonNode documentOf(List<String> cells) {
    if (cells.size() > columns.size() || cells.size() < CsvRows.width(columns)) {
      throw new IllegalArgumentException(
          "the row has %d columns, and the header has %d".formatted(cells.size(), columns.size()));
    }
    ObjectNode document = JsonNodeFactory.instance.objectNode();
    for (int i = 0; i < cells.size(); i++) {
      String name = columns.get(i);
      if (name.isEmpty() && cells.get(i).isEmpty()) {
        continue;
      }
      if (document.has(name)) {
        throw new IllegalArgumentException("two columns with values have no name in the header");
      }
      document.put(name, cells.get(i));
    }
    return document;
  }

  @Override
  public void close() throws IOException {
    rows.close();
    super.close();
  }
}
