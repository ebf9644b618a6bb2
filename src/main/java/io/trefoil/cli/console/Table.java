package io.trefoil.cli.console;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A table of text for a terminal. Columns are two spaces apart, and numbers are aligned to the
/// right.
public final class Table {

  private static final String GAP = "  ";

  private static final List<String> UNITS = List.of("B", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB");

  private final List<String> headings;
  private final List<List<String>> rows = new ArrayList<>();

  /// A table without rows.
  ///
  /// @param headings one for each column
  public Table(List<String> headings) {
    this.headings = List.copyOf(headings);
  }

  /// A number of bytes for people, such as `1.5 MiB`.
  public static String size(long bytes) {
    int unit = (Long.SIZE - 1 - Long.numberOfLeadingZeros(Math.max(1, bytes))) / 10;
    return String.format(
        Locale.ROOT,
        unit == 0 ? "%.0f %s" : "%.1f %s",
        bytes / Math.pow(1024, unit),
        UNITS.get(unit));
  }

  /// Adds a row.
  ///
  /// @param cells one for each heading; may be empty
  /// @throws IllegalArgumentException if there are more or fewer cells than headings
  public void row(List<String> cells) {
    if (cells.size() != headings.size()) {
      throw new IllegalArgumentException(
          "a row of " + cells.size() + " cells in a table of " + headings.size() + " columns");
    }
    rows.add(List.copyOf(cells));
  }

  /// The lines to print, headings first.
  public List<String> lines() {
    List<List<String>> all = new ArrayList<>();
    all.add(headings);
    all.addAll(rows);
    return all.stream().map(this::line).toList();
  }

  /// The lines within [TextWidth#COLUMNS]. Columns that do not fit follow in another table, which
  /// repeats the first column.
  public List<String> fittedLines() {
    List<String> lines = new ArrayList<>();
    int from = 1;
    while (from < headings.size()) {
      int to = from + 1;
      while (to < headings.size() && part(from, to + 1).fits()) {
        to++;
      }
      if (from > 1) {
        lines.add("");
      }
      part(from, to).lines().forEach(line -> lines.addAll(TextWidth.wrap("", line)));
      from = to;
    }
    return lines.isEmpty() ? lines() : lines;
  }

  private boolean fits() {
    return IntStream.range(0, headings.size()).map(column -> width(column) + GAP.length()).sum()
        <= TextWidth.COLUMNS + GAP.length();
  }

  private Table part(int from, int to) {
    UnaryOperator<List<String>> cut =
        cells ->
            Stream.concat(Stream.of(cells.getFirst()), cells.subList(from, to).stream()).toList();
    Table part = new Table(cut.apply(headings));
    rows.stream().map(cut).forEach(part::row);
    return part;
  }

  private String line(List<String> cells) {
    StringBuilder line = new StringBuilder();
    for (int column = 0; column < cells.size(); column++) {
      line.append(column == 0 ? "" : GAP).append(padded(column, cells.get(column)));
    }
    return line.toString().stripTrailing();
  }

  private String padded(int column, String cell) {
    String space = " ".repeat(width(column) - length(cell));
    return isNumeric(column) ? space + cell : cell + space;
  }

  private int width(int column) {
    int widest = length(headings.get(column));
    for (List<String> row : rows) {
      widest = Math.max(widest, length(row.get(column)));
    }
    return widest;
  }

  /// Whether all cells of a column are numbers or empty, and at least one is a number.
  private boolean isNumeric(int column) {
    return !rows.isEmpty()
        && rows.stream()
            .map(row -> row.get(column))
            .allMatch(c -> c.matches("-?[0-9,]*(\\.[0-9]+)?( (%|s|.?i?B))?"))
        && rows.stream().map(row -> row.get(column)).anyMatch(c -> !c.isEmpty());
  }

  private static int length(String cell) {
    return cell.codePointCount(0, cell.length());
  }
}
