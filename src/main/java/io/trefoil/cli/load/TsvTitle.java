package io.trefoil.cli.load;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// The lines above the records of TSV. A spreadsheet saves a title like a key with an empty value.
///
/// @param characters how many the lines have
record TsvTitle(int lines, int characters) {

  /// A line with a value, or a line of JSON.
  private static final Pattern RECORD = Pattern.compile("[^\\t]*\\t\\s*\\S|\\{");

  /// A key or a value in quotes, or with spaces or empty columns at an end.
  private static final Pattern OF_A_SPREADSHEET =
      Pattern.compile("(?s)(\"[^\t]*\"| [^\t]*|[^\t]* )\t.*|[^\t]*\t(\".*\"|\\s.*|.*\\s)");

  private static final Pattern THREE_COLUMNS = Pattern.compile("(?s)[^\t]*\t[^\t]*\t.*");

  /// Warns if the first records look like a table, which would be loaded byte for byte.
  void checkRecords(String head, boolean isText, Consumer<String> warnings) {
    List<String> below = head.substring(characters).lines().toList();
    if (!isText) {
      firstOf(below, OF_A_SPREADSHEET.asMatchPredicate())
          .map(
              line ->
                  line
                      + " is loaded with its quotes, spaces or empty columns; to drop them, add --text")
          .ifPresent(warnings);
    }
    firstOf(below, line -> THREE_COLUMNS.matcher(line.stripTrailing()).matches())
        .map(
            line ->
                line
                    + " has more than two columns, and all but the first are its value; for a table with a header, add --format csv --key COLUMN")
        .ifPresent(warnings);
  }

  private Optional<String> firstOf(List<String> below, Predicate<String> test) {
    return IntStream.range(0, below.size())
        .filter(i -> !below.get(i).isBlank() && test.test(below.get(i)))
        .mapToObj(i -> "line " + (lines + i + 1))
        .findFirst();
  }

  /// Finds the title in the beginning of a file. What `trefoil list` prints must always load, so a
  /// doubt ends the load only if a spreadsheet wrote the file, or an empty row follows the title.
  ///
  /// @param firstLine that of the first record, if the user has named it
  /// @throws IOException if the user must name it
  static TsvTitle in(String head, OptionalInt firstLine, boolean isText, Consumer<String> warnings)
      throws IOException {
    List<String> lines = CsvHeader.LINE.matcher(head).results().map(MatchResult::group).toList();
    if (firstLine.isPresent()) {
      int count = firstLine.getAsInt() - 1;
      if (count + 1 >= lines.size()) {
        throw new IOException("--first-line must name a line in the beginning of the file");
      }
      return new TsvTitle(count, String.join("", lines.subList(0, count)).length());
    }
    int first = (int) lines.stream().takeWhile(String::isBlank).count();
    int record =
        IntStream.range(first, lines.size())
            .filter(i -> RECORD.matcher(lines.get(i)).lookingAt())
            .findFirst()
            .orElse(first);
    if (record > first) {
      String doubt =
          "line %d has no value; if it is a title, add --first-line %d"
              .formatted(first + 1, record + 1);
      if (isText || lines.get(record - 1).isBlank()) {
        throw new IOException(doubt + "; if it is a record, add --first-line " + (first + 1));
      }
      warnings.accept(doubt);
    }
    return new TsvTitle(0, 0);
  }
}
