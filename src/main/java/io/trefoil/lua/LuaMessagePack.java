package io.trefoil.lua;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// `cmsgpack`: the part of MessagePack that Redis has, without binary and extension types. The
/// hexadecimal numbers are the first bytes in the format's specification.
final class LuaMessagePack {

  private static final int STEPS_PER_VALUE = 10;

  /// Deeper tables are packed as nil, as in Redis.
  private static final int MAX_NESTING = 16;

  private final StepMeter meter;
  private final StringBuilder out = new StringBuilder();

  LuaMessagePack(StepMeter meter) {
    this.meter = meter;
  }

  String pack(List<?> values) {
    if (values.isEmpty()) {
      throw new LuaError("MessagePack pack needs input.");
    }
    values.forEach(value -> write(value, 0));
    return out.toString();
  }

  private void write(Object value, int depth) {
    switch (value) {
      case Boolean truth -> head(truth ? 0xc3 : 0xc2, 0, 0);
      case Double number when number < 0x1p63 && number.longValue() == number ->
          writeInteger(number.longValue());
      case Double number when number.floatValue() == number ->
          head(0xca, Float.floatToIntBits(number.floatValue()), 4);
      case Double number -> head(0xcb, Double.doubleToLongBits(number), 8);
      case String text -> {
        if (text.length() < 32) {
          head(0xa0 + text.length(), 0, 0);
        } else {
          shortest(0xd9, 1, text.length());
        }
        out.append(text);
      }
      case LuaTable table when depth < MAX_NESTING -> writeTable(table, depth + 1);
      case null, default -> head(0xc0, 0, 0);
    }
  }

  private void writeInteger(long number) {
    if (number >= -32 && number < 128) {
      head((int) number & 0xff, 0, 0);
    } else {
      shortest(number < 0 ? 0xd0 : 0xcc, 1, number);
    }
  }

  private void writeTable(LuaTable table, int depth) {
    boolean isArray = table.fields().isEmpty();
    List<Map.Entry<?, ?>> entries = table.entries();
    if (entries.size() < 16) {
      head((isArray ? 0x90 : 0x80) + entries.size(), 0, 0);
    } else {
      shortest(isArray ? 0xdc : 0xde, 2, entries.size());
    }
    for (Map.Entry<?, ?> entry : entries) {
      if (!isArray) {
        write(entry.getKey(), depth);
      }
      write(entry.getValue(), depth);
    }
  }

  /// Writes a number with this type if it fits. Each following type has twice the size.
  private void shortest(int type, int size, long number) {
    if (size == Long.BYTES || (number < 0 ? ~number << 1 : number) >>> (Byte.SIZE * size) == 0) {
      head(type, number, size);
    } else {
      shortest(type + 1, 2 * size, number);
    }
  }

  private void head(int type, long number, int size) {
    out.append((char) type).append(BinaryString.of(number, size, true));
  }

  /// All values if `most` and `offset` are 0. Otherwise the next offset, or -1 at the end, and then
  /// up to `most` values.
  List<Object> unpack(String data, int most, int offset) {
    boolean isAll = most == 0 && offset == 0;
    var in = new BinaryString(data, "Missing bytes in input.");
    in.text(offset);
    List<Object> values = new ArrayList<>();
    while (in.hasMore() && (isAll || values.size() < most)) {
      values.add(read(in, 0));
    }
    if (!isAll) {
      values.addFirst(in.hasMore() ? in.position() : -1.0);
    }
    return values;
  }

  private Object read(BinaryString in, int depth) {
    meter.charge(STEPS_PER_VALUE);
    if (depth > LuaState.DEEPEST) {
      throw new LuaError("Found too many nested data structures.");
    }
    int type = (int) in.bits(1, true);
    return switch (type >> 4) {
      case 0x8 -> readMap(in, type - 0x80, depth);
      case 0x9 -> readArray(in, type - 0x90, depth);
      case 0xa, 0xb -> in.text(type - 0xa0);
      case 0xc, 0xd -> readTagged(type, in, depth);
      default -> (double) (byte) type;
    };
  }

  /// Reads a value whose first byte has only its type.
  private Object readTagged(int type, BinaryString in, int depth) {
    return switch (type) {
      case 0xc0 -> null;
      case 0xc2, 0xc3 -> type == 0xc3;
      case 0xca -> (double) Float.intBitsToFloat((int) in.bits(4, true));
      case 0xcb -> Double.longBitsToDouble(in.bits(8, true));
      case 0xcc, 0xcd, 0xce, 0xcf -> in.integer(1 << (type - 0xcc), true, false);
      case 0xd0, 0xd1, 0xd2, 0xd3 -> in.integer(1 << (type - 0xd0), true, true);
      case 0xd9, 0xda, 0xdb -> in.text(in.bits(1 << (type - 0xd9), true));
      case 0xdc, 0xdd -> readArray(in, in.bits(2 << (type - 0xdc), true), depth);
      case 0xde, 0xdf -> readMap(in, in.bits(2 << (type - 0xde), true), depth);
      default -> throw new LuaError("Bad data format in input.");
    };
  }

  private LuaTable readArray(BinaryString in, long count, int depth) {
    List<Object> items = new ArrayList<>();
    while (items.size() < count) {
      items.add(read(in, depth + 1));
    }
    return LuaTable.of(items);
  }

  private LuaTable readMap(BinaryString in, long count, int depth) {
    Map<Object, Object> fields = new LinkedHashMap<>();
    for (long i = 0; i < count; i++) {
      Object key = read(in, depth + 1);
      if (key == null || key instanceof LuaTable || key.equals(Double.NaN)) {
        throw new LuaError("table index is nil, NaN or a table");
      }
      fields.put(key, read(in, depth + 1));
    }
    return new LuaTable(List.of(), fields);
  }
}
