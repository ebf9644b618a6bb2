package io.trefoil.lua;

/// Reads and writes numbers in Lua's strings, which have one character for each byte.
final class BinaryString {

  private final String data;
  private final String tooShort;
  private int position;

  /// @param tooShort the error for a read beyond the end
  BinaryString(String data, String tooShort) {
    this.data = data;
    this.tooShort = tooShort;
  }

  /// The lowest bytes of a number.
  static String of(long number, int size, boolean isBigEndian) {
    var bytes = new StringBuilder(size);
    for (long rest = number; bytes.length() < size; rest >>>= Byte.SIZE) {
      bytes.append((char) (rest & 0xff));
    }
    return (isBigEndian ? bytes.reverse() : bytes).toString();
  }

  int position() {
    return position;
  }

  boolean hasMore() {
    return position < data.length();
  }

  String text(long length) {
    if (length < 0 || length > data.length() - position) {
      throw new LuaError(tooShort);
    }
    position += (int) length;
    return data.substring(position - (int) length, position);
  }

  long bits(int size, boolean isBigEndian) {
    String bytes = text(size);
    long bits = 0;
    for (int i = 0; i < size; i++) {
      bits = bits << Byte.SIZE | bytes.charAt(isBigEndian ? i : size - 1 - i);
    }
    return bits;
  }

  double integer(int size, boolean isBigEndian, boolean isSigned) {
    long bits = bits(size, isBigEndian);
    int unused = Math.max(0, Long.SIZE - Byte.SIZE * size);
    if (isSigned) {
      return (double) (bits << unused >> unused);
    }
    return bits < 0 ? (double) bits + 0x1p64 : (double) bits;
  }
}
