package io.trefoil.lua;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A Lua pattern (Reference Manual, section 5.4.1), translated to a Java regular expression.
///
/// Lua's own matcher can take exponential time, and cannot be interrupted. Java's can be as slow,
/// but it reads the text through [Counted], which charges steps for each character. So a match that
/// backtracks without end exceeds the script's limit like any other loop.
final class LuaPattern {

  private static final int MAX_LENGTH = 256;
  private static final int STEPS_PER_PATTERN_BYTE = 50;

  private final String source;
  private final StepMeter meter;
  private final Pattern pattern;

  /// The numbers of the groups that the translation has opened and not yet closed.
  private final List<Integer> open = new ArrayList<>();

  /// The numbers of the empty groups, `()`, which capture a position instead of text.
  private final BitSet positions = new BitSet();

  private int groups;
  private int at;

  /// @throws LuaError if the pattern is malformed
  LuaPattern(String source, StepMeter meter) {
    if (source.length() > MAX_LENGTH) {
      throw new LuaError("patterns of more than " + MAX_LENGTH + " bytes are not offered");
    }
    meter.charge(STEPS_PER_PATTERN_BYTE * (1L + source.length()));
    this.source = source;
    this.meter = meter;
    StringBuilder expression = new StringBuilder();
    skip('^');
    while (at < source.length()) {
      expression.append(item());
    }
    if (!open.isEmpty()) {
      throw new LuaError("unfinished capture");
    }
    pattern = Pattern.compile(expression.toString());
  }

  /// Finds up to `max` matches, starting at the offset `from`. Each match is a table: its first and
  /// last position, counted from 1 as in Lua, and then its captures.
  LuaTable matches(String text, int from, int max) {
    Matcher matcher = pattern.matcher(new Counted(text, meter, 1 + source.length() / 8));
    matcher.region(from, text.length()).useTransparentBounds(true);
    List<LuaTable> found = new ArrayList<>();
    while (found.size() < max
        && (source.startsWith("^") ? found.isEmpty() && matcher.lookingAt() : matcher.find())) {
      meter.charge(10L * (1 + groups));
      List<Object> match = new ArrayList<>(List.of(matcher.start() + 1.0, (double) matcher.end()));
      for (int group = 1; group <= groups; group++) {
        match.add(
            positions.get(group) ? (Object) (matcher.start(group) + 1.0) : matcher.group(group));
      }
      found.add(LuaTable.of(match));
    }
    return LuaTable.of(found);
  }

  private String item() {
    char first = source.charAt(at++);
    return switch (first) {
      case '(' -> {
        open.add(++groups);
        positions.set(groups, source.startsWith(")", at));
        yield "(";
      }
      case ')' -> {
        if (open.isEmpty()) {
          throw new LuaError("invalid pattern capture");
        }
        open.removeLast();
        yield ")";
      }
      case '%' -> escaped(next("ends with '%'"));
      case '[' -> repeated(set());
      case '.' -> repeated(ranges("\0\377"));
      default -> first == '$' && at == source.length() ? "\\z" : repeated(only(first));
    };
  }

  private String escaped(char letter) {
    if (letter == 'b' || letter == 'f') {
      throw new LuaError("%" + letter + " in patterns is not offered");
    }
    if (letter < '0' || letter > '9') {
      return repeated(named(letter));
    }
    int group = letter - '0';
    if (group == 0 || group > groups || open.contains(group)) {
      throw new LuaError("invalid capture index");
    }
    return "\\" + group;
  }

  private String repeated(BitSet bytes) {
    StringBuilder text = new StringBuilder(bytes.isEmpty() ? "[\\u0100" : "[");
    for (int from = bytes.nextSetBit(0); from >= 0; ) {
      int end = bytes.nextClearBit(from);
      text.append("\\x").append(HexFormat.of().toHexDigits((byte) from));
      text.append("-\\x").append(HexFormat.of().toHexDigits((byte) (end - 1)));
      from = bytes.nextSetBit(end);
    }
    return text
        + (skip('*') ? "]*" : skip('+') ? "]+" : skip('?') ? "]?" : skip('-') ? "]*?" : "]");
  }

  private BitSet set() {
    boolean isNegated = skip('^');
    BitSet bytes = new BitSet();
    do {
      char first = next("missing ']'");
      if (first == '%') {
        bytes.or(named(next("missing ']'")));
      } else if (!source.startsWith("-]", at) && skip('-')) {
        bytes.set(first, Math.max(first, next("missing ']'") + 1));
      } else {
        bytes.set(first);
      }
    } while (!skip(']'));
    bytes.flip(0, isNegated ? 256 : 0);
    return bytes;
  }

  private static BitSet named(char letter) {
    BitSet bytes =
        ranges(
            switch (Character.toLowerCase(letter)) {
              case 'a' -> "azAZ";
              case 'c' -> "\0\37\177\177";
              case 'd' -> "09";
              case 'l' -> "az";
              case 'p' -> "!/:@[`{~";
              case 's' -> "\t\r  ";
              case 'u' -> "AZ";
              case 'w' -> "azAZ09";
              case 'x' -> "afAF09";
              case 'z' -> "\0\0";
              default -> "";
            });
    if (bytes.isEmpty()) {
      return only(letter);
    }
    bytes.flip(0, Character.isUpperCase(letter) ? 256 : 0);
    return bytes;
  }

  private static BitSet only(char character) {
    return ranges(String.valueOf(character).repeat(2));
  }

  /// @param ends the first and the last character of each range
  private static BitSet ranges(String ends) {
    BitSet bytes = new BitSet();
    for (int i = 0; i < ends.length(); i += 2) {
      bytes.set(ends.charAt(i), ends.charAt(i + 1) + 1);
    }
    return bytes;
  }

  private char next(String otherwise) {
    if (at == source.length()) {
      throw new LuaError("malformed pattern (" + otherwise + ")");
    }
    return source.charAt(at++);
  }

  private boolean skip(char expected) {
    boolean isThere = at < source.length() && source.charAt(at) == expected;
    at += isThere ? 1 : 0;
    return isThere;
  }

  private record Counted(String text, StepMeter meter, int stepsPerRead) implements CharSequence {
    @Override
    public char charAt(int index) {
      meter.charge(stepsPerRead);
      return text.charAt(index);
    }

    @Override
    public int length() {
      return text.length();
    }

    @Override
    public CharSequence subSequence(int start, int end) {
      return text.substring(start, end);
    }
  }
}
