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

  /// The text behind a label, broken between words where possible. Later lines are indented. A
  /// quoted command is never broken, so that it can be copied.
  public static List<String> wrap(String label, String text) {
    int width = COLUMNS - label.length();
    String words =
        Pattern.compile("'(?:[^ ']*/)?trefoil [^']*'\\S*")
            .matcher(text)
            .replaceAll(command -> "\0".repeat(command.group().length()));
    Matcher part =
        Pattern.compile("(.{1,%d})(?: +|$)|\0+ *|.{%1$d}".formatted(width), Pattern.DOTALL)
            .matcher(words);
    List<String> lines = new ArrayList<>();
    while (part.find()) {
      lines.add(
          (lines.isEmpty() ? label : " ".repeat(label.length()))
              + text.substring(part.start(), part.end()).stripTrailing());
    }
    return lines;
  }
}
