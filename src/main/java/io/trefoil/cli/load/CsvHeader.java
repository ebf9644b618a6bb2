package io.trefoil.cli.load;

import io.trefoil.cli.console.OneLine;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Where the header of CSV is, and what separates its columns. The header is the row that has the
/// key's column, in any letter case.
///
/// @param line its number, from 1
/// @param offset the number of characters before that line
/// @param names those of its columns, without the empty ones
record CsvHeader(int line, int offset, char separator, List<String> names) {

  private static final List<Character> SEPARATORS = List.of(',', ';', '\t', '|');
  static final Pattern LINE = Pattern.compile("[^\\r\\n]*(\\r\\n?|\\n|$)");

  /// An empty row, or the line `sep=;` that tells Excel the separator.
  private static final Pattern NO_CONTENT = Pattern.compile("[\\s,;|\"]*|\"?sep=.\"?\\s*");

  /// So many lines are searched for a header below a title.
  private static final int SEARCHED = 50;

  /// Finds the header in the beginning of a file.
  ///
  /// @throws IOException if it is not in the line that the layout expects
  static CsvHeader in(String head, DocumentLayout layout) throws IOException {
    List<MatchResult> lines = LINE.matcher(head).results().toList();
    long empty =
        lines.stream().takeWhile(each -> NO_CONTENT.matcher(each.group()).matches()).count();
    int first = layout.firstLine().orElse((int) empty + 1);
    int last = Math.min(lines.size(), layout.firstLine().orElse(first + SEARCHED));
    List<CsvHeader> rows = new ArrayList<>();
    for (int line = first; line <= last; line++) {
      for (char separator : layout.separator().map(List::of).orElse(SEPARATORS)) {
        at(head, line, lines.get(line - 1).start(), separator).ifPresent(rows::add);
      }
    }
    // A row of one cell may be a title that happens to be the key's name.
    Optional<CsvHeader> found =
        rows.stream()
            .filter(row -> row.names.stream().anyMatch(layout.field()::equalsIgnoreCase))
            .min(Comparator.comparing(row -> row.names.size() == 1));
    if (found.isEmpty()) {
      throw new IOException(
          "there is no column '%s': %s; see --key, --separator and --header-line"
              .formatted(layout.field(), describe(first, rows)));
    }
    if (found.get().line != first) {
      throw new IOException(
          "%s, but the header seems to be in line %d; if so, add --header-line %2$d"
              .formatted(describe(first, rows), found.get().line));
    }
    return found.get();
  }

  /// The name of the key's column, as the file has it.
  ///
  /// @throws IOException if two columns have the same name, or could both be the key
  String keyColumn(String key) throws IOException {
    Set<String> seen = new HashSet<>();
    for (String name : names) {
      if (!seen.add(name)) {
        throw new IOException(
            "two columns have the name '%s', so one would be lost; change the header"
                .formatted(OneLine.of(name)));
      }
    }
    List<String> found =
        seen.contains(key) ? List.of(key) : names.stream().filter(key::equalsIgnoreCase).toList();
    if (found.size() > 1) {
      throw new IOException("--key fits the columns %s; spell it as one of them".formatted(found));
    }
    return found.getFirst();
  }

  /// Empty if the text is no row with this separator.
  private static Optional<CsvHeader> at(String head, int line, int offset, char separator) {
    try (var rows = new CsvRows(new StringReader(head.substring(offset)), separator, line)) {
      List<String> names =
          CsvRows.namesIn(rows.next()).stream().filter(name -> !name.isEmpty()).toList();
      return Optional.of(new CsvHeader(line, offset, separator, names))
          .filter(_ -> rows.line() == line);
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  private static String describe(int line, List<CsvHeader> rows) {
    return rows.stream()
        .filter(row -> row.line == line && !row.names.toString().contains("\""))
        .max(Comparator.comparingInt(row -> row.names.size()))
        .map(row -> "line %d has %.300s".formatted(line, OneLine.of(row.names.toString())))
        .orElse("line %d is empty, or lacks a closing quote".formatted(line));
  }
}
