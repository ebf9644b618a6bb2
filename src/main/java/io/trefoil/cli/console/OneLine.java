package io.trefoil.cli.console;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.regex.Pattern;

/// Writes keys and values into one line each, so that different texts give different lines. As in
/// Git, a text stands as it is unless that could be misread; then it is a JSON string, in quotes.
public final class OneLine {

  /// Control characters, Unicode's line ends, and the byte order mark.
  private static final Pattern UNSAFE = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}\\x{FEFF}]");

  private static final String QUOTE = "\"";
  private static final String BINARY = "base64:";

  private OneLine() {}

  /// Whether a text has no character that breaks a line or steers a terminal.
  public static boolean isPlain(String text) {
    return !UNSAFE.matcher(text).find();
  }

  /// The line for a text.
  public static String of(String text) {
    return isPlain(text) && !text.startsWith(QUOTE) ? text : json(TextNode.valueOf(text));
  }

  /// The text of a line of [#of]. What is no JSON string stands for itself.
  public static String parse(String line) {
    try {
      return line.startsWith(QUOTE) ? parseJson(line).asText() : line;
    } catch (JsonProcessingException _) {
      return line;
    }
  }

  /// A document as a [plain][#isPlain] line.
  public static String json(JsonNode document) {
    return UNSAFE
        .matcher(document.toString())
        .replaceAll(found -> "\\\\u%04X".formatted((int) found.group().charAt(0)));
  }

  /// The value in a node's answer, as text or as `base64:` and the bytes.
  public static String value(JsonNode answer) {
    if (answer.has("base64")) {
      return BINARY + answer.path("base64").asText();
    }
    String text = answer.path("value").asText();
    return text.startsWith(BINARY) ? json(TextNode.valueOf(text)) : of(text);
  }

  /// Reads a line that is one document. A repeated field or a second document is an error, as one
  /// of the two would be lost.
  public static JsonNode parseJson(String line) throws JsonProcessingException {
    return StrictJson.LINE.readTree(line);
  }

  /// Loaded only by commands that read lines.
  private static final class StrictJson {
    static final ObjectMapper LINE =
        new ObjectMapper()
            .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
  }
}
