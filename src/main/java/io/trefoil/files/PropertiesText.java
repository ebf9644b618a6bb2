package io.trefoil.files;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The text of a file of settings, which can be read and edited. Immutable.
///
/// The syntax is that of Java's [Properties], with two additions: a `#` after a space begins a
/// comment, and invisible characters around a name or a value do not count. An edit keeps all other
/// lines, and the setting's name, separator and comment, because an operator has written them.
public final class PropertiesText {

  private static final Pattern LINE = Pattern.compile("(?<content>[^\\r\\n]*)(\\r\\n?|\\n|\\z)");
  private static final Pattern INVISIBLE_ENDS = Pattern.compile("^[\\h\\p{Cf}]+|[\\h\\p{Cf}]+$");
  private static final Pattern COMMENT = Pattern.compile("(?<!\\h)\\h++#.*", Pattern.DOTALL);
  private static final Pattern CONTINUED = Pattern.compile("(?<!\\\\)(\\\\\\\\)*\\\\$");
  private static final Pattern BEFORE_VALUE =
      Pattern.compile("[\\h\\p{Cf}]*[^=:\\h]*\\h*[=:]?\\h*");

  /// Where a value needs a backslash: before another one, and before what looks like a separator or
  /// a comment.
  private static final Pattern TO_ESCAPE = Pattern.compile("\\\\|^[=:#]|(?<=\\h)(#|;|//)");

  private final String text;
  private final List<Entry> entries = new ArrayList<>();

  /// One setting.
  ///
  /// @param line the number of its first line, from 1
  /// @param typed its lines as one, without a comment
  /// @param typedValue the value with the invisible characters around it
  /// @param start where it begins in the text
  /// @param valueEnd where its comment or the end of its last line begins
  /// @param end where the next line begins
  public record Entry(
      int line, String typed, String name, String typedValue, int start, int valueEnd, int end) {

    public String value() {
      return visible(typedValue);
    }
  }

  /// A line has a backslash and a `u` without four hexadecimal digits, as a path of Windows may.
  public static final class MalformedException extends IOException {
    private static final long serialVersionUID = 1;

    /// The number of that line.
    public final int line;

    MalformedException(int line) {
      super("line " + line + " has a single backslash; write it twice");
      this.line = line;
    }
  }

  public PropertiesText(String text) throws MalformedException {
    this.text = text;
    Matcher line = LINE.matcher(text);
    for (int number = 1; line.find(); number++) {
      String shown = visible(line.group("content"));
      if (shown.isEmpty() || shown.startsWith("#") || shown.startsWith("!")) {
        continue;
      }
      int first = number;
      int start = line.start();
      String part = withoutComment(line);
      String typed = part;
      while (isContinued(line) && line.end() < text.length() && line.find()) {
        number++;
        part = withoutComment(line);
        typed = typed.substring(0, typed.length() - 1) + part.stripLeading();
      }
      for (var each : parse(typed, first).entrySet()) {
        String name = visible((String) each.getKey());
        int valueEnd = line.start() + part.length();
        entries.add(
            new Entry(
                first,
                visible(typed),
                name,
                (String) each.getValue(),
                start,
                valueEnd,
                line.end()));
      }
    }
  }

  private static boolean isContinued(Matcher line) {
    String content = line.group("content");
    return CONTINUED.matcher(content).find() && !COMMENT.matcher(content).find();
  }

  private static String withoutComment(Matcher line) {
    return COMMENT.matcher(line.group("content")).replaceFirst("");
  }

  private static Properties parse(String typed, int line) throws MalformedException {
    var parsed = new Properties();
    try {
      parsed.load(new StringReader(typed));
    } catch (IllegalArgumentException | IOException _) {
      throw new MalformedException(line);
    }
    return parsed;
  }

  /// The settings in their order. A name may come more than once.
  public List<Entry> entries() {
    return List.copyOf(entries);
  }

  /// The values by name. Of two with the same name, the later one counts.
  public Map<String, String> values() {
    Map<String, String> values = new LinkedHashMap<>();
    entries.forEach(entry -> values.put(entry.name, entry.value()));
    return values;
  }

  /// The value of a setting; empty text if there is none.
  public String get(String name) {
    return values().getOrDefault(name, "");
  }

  /// The text with a setting, which is added if it is missing. An empty value removes it.
  public PropertiesText with(String name, String value) throws MalformedException {
    if (value.isEmpty() || values().containsKey(name)) {
      return edit(name, _ -> value);
    }
    String ended = text.isEmpty() || text.endsWith("\n") ? text : text + "\n";
    // After a final backslash, the new line would continue the last value.
    String gap = CONTINUED.matcher(ended).find() ? "\n" : "";
    return new PropertiesText(ended + gap + name + "=" + escaped(value) + "\n");
  }

  /// The text with another value for a setting, if it has that setting. An empty value removes it.
  public PropertiesText edit(String name, UnaryOperator<String> change) throws MalformedException {
    var edited = new StringBuilder(text);
    for (Entry entry : entries.reversed()) {
      if (!entry.name.equals(name)) {
        continue;
      }
      String value = change.apply(entry.value());
      if (value.isEmpty()) {
        edited.delete(entry.start, entry.end);
      } else if (!value.equals(entry.value())) {
        edited.replace(entry.start, entry.valueEnd, beforeValue(entry) + escaped(value));
      }
    }
    return new PropertiesText(edited.toString());
  }

  private static String beforeValue(Entry entry) {
    String head = BEFORE_VALUE.matcher(entry.typed).results().findFirst().orElseThrow().group();
    return head.equals(entry.name) ? head + "=" : head;
  }

  private static String escaped(String value) {
    return TO_ESCAPE.matcher(value).replaceAll("\\\\$0");
  }

  private static String visible(String text) {
    return INVISIBLE_ENDS.matcher(text).replaceAll("");
  }

  /// The whole text.
  @Override
  public String toString() {
    return text;
  }
}
