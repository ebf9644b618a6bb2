package io.trefoil.cli.console;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Fits text into the width of a terminal, without leaving anything out.
public final class TextWidth {

  /// The longest line, in characters.
  public static final int COLUMNS = 100;

  private TextWidth() {}

  /// The text behind a label, broken between words where possible. Later lines are indented.
  public static List<String> wrap(String label, String text) {
    Matcher part =
        Pattern.compile(
                "(.{1,%d})(?: +|$)|.{%1$d}".formatted(COLUMNS - label.length()), Pattern.DOTALL)
            .matcher(text);
    List<String> lines = new ArrayList<>();
    while (part.find()) {
      lines.add(
          (lines.isEmpty() ? label : " ".repeat(label.length())) + part.group().stripTrailing());
    }
    return lines;
  }
}
