package io.trefoil.cli.load;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.console.OneLine;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// Reads CSV with a header. A row becomes an object with a string for each column. Numbers are not
/// guessed, because that would change a postal code such as 00501.
final class CsvReader extends DocumentReader {

  private static final Pattern JSON = Pattern.compile("\\s*(\\[\\s*)?\\{");
  private static final Pattern TOTAL = Pattern.compile("(?i)(grand )?totals?:?|sum:?");

  private final CsvRows rows;
  private final String keyColumn;
  private final Consumer<String> warnings;

  /// The names of the columns under the last header; empty text for a column without a name.
  private List<String> columns;

  /// Reads the header.
  ///
  /// @param head the beginning of the file, which `in` still has
  /// @throws IOException if it is malformed, or lacks the key's column
  CsvReader(Reader in, String head, DocumentLayout layout, Consumer<String> warnings)
      throws IOException {
    super(layout);
    this.warnings = warnings;
    keyColumn = layout.field();
    if (JSON.matcher(head).lookingAt()) {
      throw new IOException("the file begins like JSON; if it is, use --format json");
    }
    CsvHeader header = CsvHeader.in(head, layout);
    var _ = in.skip(header.offset());
    rows = new CsvRows(limited(in), header.separator(), header.line());
    columns = rows.next().stream().map(CsvRows::nameIn).toList();
    if (!columns.contains(layout.field())) {
      columns = columns.stream().map(name -> inCaseOf(layout.field(), name)).toList();
      warnings.accept(
          "the columns are stored as %.300s, in the letter case of --key"
              .formatted(OneLine.of(columns.toString())));
    }
    Set<String> names = new HashSet<>();
    for (String name : columns) {
      if (!name.isEmpty() && !names.add(name)) {
        throw new IOException(
            "two columns have the name '%s', so one would be lost; change the header"
                .formatted(OneLine.of(name)));
      }
    }
  }

  /// With the key `id`, the header `ID,NAME` gives the same documents as `id,name`.
  private static String inCaseOf(String key, String name) {
    if (key.equals(key.toLowerCase(Locale.ROOT))) {
      return name.toLowerCase(Locale.ROOT);
    }
    if (key.equals(key.toUpperCase(Locale.ROOT))) {
      return name.toUpperCase(Locale.ROOT);
    }
    return key.equalsIgnoreCase(name) ? key : name;
  }

  @Override
  Optional<JsonNode> nextDocument() throws IOException {
    List<String> cells;
    do {
      cells = rows.next();
    } while (takeHeader(cells));
    number = rows.line();
    if (cells.isEmpty()) {
      return Optional.empty();
    }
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
    if (TOTAL.matcher(document.path(keyColumn).asText()).matches()) {
      warnings.accept("line %d looks like a total, but is loaded".formatted(number));
    }
    return Optional.of(document);
  }

  /// Files that were joined repeat their header, perhaps with the columns in another order. With
  /// only one column, such a row may as well be a record, so it stays one.
  ///
  /// @return whether the row is a header, which then counts for the rows below it
  private boolean takeHeader(List<String> cells) {
    List<String> missing = new ArrayList<>(columns);
    missing.removeIf(String::isEmpty);
    int count = missing.size();
    List<String> names = new ArrayList<>();
    for (String cell : cells) {
      // Behind a byte order mark, the parser has left the quotes in place.
      String text = CsvRows.nameIn(TsvReader.withoutMark(cell).replace("\"", ""));
      Optional<String> name =
          missing.contains(text)
              ? Optional.of(text)
              : missing.stream().filter(text::equalsIgnoreCase).findFirst();
      if (name.isEmpty() && !text.isEmpty()) {
        return false;
      }
      name.ifPresent(missing::remove);
      names.add(name.orElse(""));
    }
    if (missing.isEmpty() && count > 1) {
      columns = names;
      return true;
    }
    if (missing.isEmpty()) {
      warnings.accept("line %d looks like the header, but is loaded".formatted(rows.line()));
    }
    return false;
  }

  @Override
  public void close() throws IOException {
    rows.close();
    super.close();
  }
}
