package io.trefoil.resp.codec;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/// Splits a line that a person has typed into words. Double quotes allow spaces and escapes such as
/// `\n` and `\xff`; single quotes allow spaces and `\'`.
final class InlineWords {

  private final String line;
  private int at;

  private InlineWords(String line) {
    this.line = line;
  }

  /// @param line one character for each byte
  static List<byte[]> of(String line) throws FramingException {
    var reader = new InlineWords(line);
    List<byte[]> words = new ArrayList<>();
    for (; reader.at < line.length(); reader.at++) {
      if (!reader.isAtGap()) {
        words.add(reader.word());
      }
    }
    return words;
  }

  private boolean isAtGap() {
    return at == line.length() || " \t\r".indexOf(line.charAt(at)) >= 0;
  }

  private byte[] word() throws FramingException {
    var word = new ByteArrayOutputStream();
    while (!isAtGap()) {
      char next = next();
      if (next == '"' || next == '\'') {
        quoted(next, word);
      } else {
        word.write(next);
      }
    }
    return word.toByteArray();
  }

  private void quoted(char quote, ByteArrayOutputStream word) throws FramingException {
    for (char next = next(); next != quote; next = next()) {
      boolean isEscape = next == '\\' && (quote == '"' || line.startsWith("'", at));
      word.write(isEscape ? escaped() : next);
    }
    if (!isAtGap()) {
      throw unbalanced();
    }
  }

  private int escaped() throws FramingException {
    char letter = next();
    if (letter == 'x'
        && at + 1 < line.length()
        && HexFormat.isHexDigit(line.charAt(at))
        && HexFormat.isHexDigit(line.charAt(at + 1))) {
      at += 2;
      return HexFormat.fromHexDigits(line, at - 2, at);
    }
    int known = "nrtba".indexOf(letter);
    return known < 0 ? letter : "\n\r\t\b\007".charAt(known);
  }

  private char next() throws FramingException {
    if (at == line.length()) {
      throw unbalanced();
    }
    return line.charAt(at++);
  }

  private static FramingException unbalanced() {
    return new FramingException("unbalanced quotes in request");
  }
}
