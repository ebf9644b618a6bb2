package io.trefoil.lua;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// `struct.pack`, `unpack` and `size`, as in Roberto Ierusalimschy's library on a little-endian
/// machine with 64 bits.
final class LuaStruct {

  private static final int STEPS_PER_LETTER = 10;
  private static final int MAX_INTEGER_BYTES = 32;
  private static final Pattern OPTION = Pattern.compile("(?s)([iIc!])(\\d{1,9})|.");

  /// @param size in bytes; 0 for a string of any length
  /// @param alignment its offset is a multiple of this
  private record Field(char letter, int size, int alignment, boolean isBigEndian) {

    int paddingAt(long offset) {
      return Math.floorMod(-offset, alignment);
    }
  }

  private final List<Field> fields = new ArrayList<>();

  /// Reads a format such as `>dLc0`.
  LuaStruct(String format, StepMeter meter) {
    meter.charge((long) STEPS_PER_LETTER * format.length());
    boolean isBigEndian = false;
    int alignment = 1;
    for (Matcher option = OPTION.matcher(format); option.find(); ) {
      char letter = option.group().charAt(0);
      int size = option.group(2) == null ? defaultSize(letter) : Integer.parseInt(option.group(2));
      if ("iI!".indexOf(letter) >= 0 && (size < 1 || size > MAX_INTEGER_BYTES)) {
        throw new LuaError("integral size " + size + " is not between 1 and " + MAX_INTEGER_BYTES);
      }
      if (letter == '<' || letter == '>') {
        isBigEndian = letter == '>';
      } else if (letter == '!') {
        alignment = size;
      } else if (letter != ' ') {
        fields.add(
            new Field(
                letter, size, letter == 'c' ? 1 : Math.clamp(size, 1, alignment), isBigEndian));
      }
    }
  }

  private static int defaultSize(char letter) {
    return switch (letter) {
      case ' ', '<', '>', 's' -> 0;
      case 'b', 'B', 'c', 'x' -> 1;
      case 'h', 'H' -> 2;
      case 'i', 'I', 'f' -> 4;
      case 'l', 'L', 'T', 'd', '!' -> 8;
      default -> throw new LuaError("invalid format option '" + letter + "'");
    };
  }

  double size() {
    long size = 0;
    for (Field field : fields) {
      if (field.size == 0) {
        throw new LuaError("options 'c0' - 's' have undefined sizes");
      }
      size += field.paddingAt(size) + field.size;
    }
    return (double) size;
  }

  /// @param values for each a table with its text, and with its number if it has one
  String pack(List<?> values) {
    var out = new StringBuilder();
    Iterator<?> rest = values.iterator();
    for (Field field : fields) {
      out.repeat('\0', field.paddingAt(out.length()));
      if (field.letter != 'x' && !rest.hasNext()) {
        throw new LuaError("bad argument to 'pack' (a value is missing)");
      }
      out.append(field.letter == 'x' ? "\0" : pack(field, ((LuaTable) rest.next()).items()));
    }
    return out.toString();
  }

  private static String pack(Field field, List<?> forms) {
    String text = (String) forms.getFirst();
    if (field.letter == 's') {
      return text + '\0';
    }
    if (field.letter == 'c') {
      return field.size == 0
          ? text
          : new BinaryString(text, "bad argument to 'pack' (string too short)").text(field.size);
    }
    if (!(forms.getLast() instanceof Double number)) {
      throw new LuaError("bad argument to 'pack' (number expected, got string)");
    }
    long bits =
        switch (field.letter) {
          case 'f' -> Float.floatToIntBits(number.floatValue());
          case 'd' -> Double.doubleToLongBits(number);
          default -> (long) (number < 0x1p63 ? number : number - 0x1p64);
        };
    return BinaryString.of(bits, field.size, field.isBigEndian);
  }

  /// The values, and then the position after them.
  ///
  /// @param first the position to begin at, from 1
  List<Object> unpack(String data, int first) {
    var in = new BinaryString(data, "bad argument #2 to 'unpack' (data string too short)");
    in.text(first - 1);
    List<Object> values = new ArrayList<>();
    for (Field field : fields) {
      in.text(field.paddingAt(in.position()));
      switch (field.letter) {
        case 'x' -> in.text(1);
        case 'c' -> values.add(in.text(field.size > 0 ? field.size : takeLength(values)));
        case 's' -> {
          values.add(in.text(data.indexOf(0, in.position()) - in.position()));
          in.text(1);
        }
        case 'f' ->
            values.add((double) Float.intBitsToFloat((int) in.bits(field.size, field.isBigEndian)));
        case 'd' -> values.add(Double.longBitsToDouble(in.bits(field.size, field.isBigEndian)));
        default ->
            values.add(
                in.integer(field.size, field.isBigEndian, Character.isLowerCase(field.letter)));
      }
    }
    values.add(in.position() + 1.0);
    return values;
  }

  private static long takeLength(List<Object> values) {
    if (!values.isEmpty() && values.removeLast() instanceof Double length) {
      return length.longValue();
    }
    throw new LuaError("format 'c0' needs a previous size");
  }
}
