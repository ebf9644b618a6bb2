package io.trefoil.runtime.settings;

import io.trefoil.files.FileErrors;
import io.trefoil.files.PropertiesText;
import io.trefoil.files.TextFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// A node's file of settings. Its [syntax][PropertiesText] accepts any text, and often gives it
/// another meaning than its author sees. This class refuses the lines that would be misread or
/// ignored. No message shows a value, because it may be a secret.
final class SettingsFile {

  private static final Pattern PROFILE_OR_INDEX = Pattern.compile("^%[^.]+\\.|\\[\\d+]$");
  private static final Pattern OF_A_LIBRARY = Pattern.compile("(quarkus|smallrye|mp)\\..+");

  /// What a line must not contain, each with its complaint.
  private static final List<Map.Entry<Pattern, String>> MISTAKES =
      List.of(
          mistake(
              "\\h(;|//)",
              "has a comment behind its value; begin it with #."
                  + " If it belongs to the value, put a backslash before it"),
          mistake("^[^=:]+[=:]\\h*[\"'“‘].*[\"'”’]$", "has its value in quotes; remove them"),
          mistake(
              "[=:].*(trefoil|quarkus)\\.[\\w.-]+\\h*=",
              "has another setting in its value; give each a line, without a backslash at its end"),
          mistake(
              "^[^=:]+[=:]\\h*~(/|$)",
              "has ~ for a folder, which only a shell knows; write the full path, or ./~ for a folder of that name"),
          mistake(
              "^trefoil\\..*(?<!\\\\)\\\\[a-tv-zA-Z]", "has a single backslash; write it twice"));

  private final Path path;
  private final String text;
  private final Map<String, String> values = new HashMap<>();
  private final Map<String, Integer> numbers = new HashMap<>();

  /// Reads a file.
  ///
  /// @throws InvalidSettingException with the line, if one is wrong; or if the file cannot be read
  SettingsFile(Path path) {
    this(path, textOf(path));
  }

  /// Reads the text that a file has, or will have.
  SettingsFile(Path path, String text) {
    this.path = path;
    this.text = text;
    try {
      new PropertiesText(text).entries().forEach(this::add);
    } catch (PropertiesText.MalformedException malformed) {
      throw wrong("A line", "has a single backslash; write it twice", malformed.line);
    }
  }

  private static String textOf(Path path) {
    try {
      return TextFile.read(path);
    } catch (IOException e) {
      throw new InvalidSettingException(path.toString(), "cannot be read: " + FileErrors.reason(e));
    }
  }

  /// The values by name.
  Map<String, String> values() {
    return Map.copyOf(values);
  }

  /// Adds the line of a setting to a message, if the file has that setting.
  String withLine(String name, String message) {
    Integer number = numbers.getOrDefault("%prod." + name, numbers.get(name));
    return number == null ? message : message.replaceFirst("\\.?$", "") + where(number) + ".";
  }

  private void add(PropertiesText.Entry entry) {
    String name = entry.name();
    String value = entry.value();
    int number = entry.line();
    requireKnown(name, number);
    for (var mistake : MISTAKES) {
      if (mistake.getKey().matcher(entry.typed()).find()) {
        throw wrong(name, mistake.getValue(), number);
      }
    }
    // The data may be in a folder whose name really has the space.
    if (!value.equals(entry.typedValue()) && new File(entry.typedValue()).exists()) {
      throw wrong(
          name,
          "has a space at an end of its value, and so has the name of a file or folder;"
              + " remove the space from both",
          number);
    }
    if (!values.getOrDefault(name, value).equals(value)) {
      throw wrong(name, "has another value in line " + numbers.get(name), number);
    }
    values.put(name, value);
    numbers.put(name, number);
  }

  /// A name of the author's own is in order if a value uses it, as in `${folder}/data`.
  private void requireKnown(String name, int number) {
    String key = PROFILE_OR_INDEX.matcher(name).replaceAll("");
    if (OF_A_LIBRARY.matcher(key).matches()
        || Setting.ALL.stream().map(Setting::key).anyMatch(key::equals)
        || text.contains("${" + key + "}")
        || text.contains("${" + key + ":")) {
      return;
    }
    String variable = Setting.variableOf(key);
    throw EnvironmentCheck.nearest(variable)
        .or(() -> EnvironmentCheck.nearest("TREFOIL_" + variable))
        .map(near -> wrong(name, "is not a setting; the nearest one is " + near.key(), number))
        .orElseGet(
            () ->
                key.startsWith("trefoil.")
                    ? wrong(name, "is not a setting; check its spelling", number)
                    : wrong(
                        "A line",
                        "names no setting; write trefoil.NAME=VALUE or quarkus.NAME=VALUE",
                        number));
  }

  private InvalidSettingException wrong(String name, String complaint, int number) {
    return new InvalidSettingException(name, complaint + where(number));
  }

  private String where(int number) {
    return " (line " + number + " of " + path + ")";
  }

  private static Map.Entry<Pattern, String> mistake(String pattern, String complaint) {
    return Map.entry(Pattern.compile(pattern), complaint);
  }
}
