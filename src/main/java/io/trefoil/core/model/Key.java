package io.trefoil.core.model;

import java.nio.charset.StandardCharsets;

/// The name of one register: 1 to 512 bytes of UTF-8, any characters. The key of an [OtherVersion]
/// or an [IdempotencyRow] may be longer.
///
/// @param text the key; never empty, never with an unpaired surrogate
public record Key(String text) implements Comparable<Key> {

  /// The longest key, in bytes of UTF-8.
  public static final int MAX_BYTES = 512;

  /// @throws IllegalArgumentException if the text is empty, is too long, or has an unpaired
  ///   surrogate. The message is meant for the user
  public Key {
    int bytes = utf8Length(text);
    if (bytes == 0) {
      throw new IllegalArgumentException("the key is empty; a key has 1 to 512 bytes");
    }
    if (bytes > MAX_BYTES && bytes > MAX_BYTES + moreBytes(text)) {
      throw new IllegalArgumentException("the key has " + bytes + " bytes; a key has 1 to 512");
    }
  }

  private static int moreBytes(String text) {
    if (text.startsWith(IdempotencyRow.PREFIX)) {
      return IdempotencyRow.MORE_BYTES + OtherVersion.MORE_BYTES;
    }
    return text.startsWith(OtherVersion.PREFIX) ? OtherVersion.MORE_BYTES : 0;
  }

  /// The length of a text in UTF-8. It allocates nothing, because every message creates keys.
  private static int utf8Length(String text) {
    int bytes = text.length();
    for (int i = 0; i < text.length(); i++) {
      char unit = text.charAt(i);
      if (Character.isHighSurrogate(unit)
          && i + 1 < text.length()
          && Character.isLowSurrogate(text.charAt(i + 1))) {
        bytes += 2;
        i++;
      } else if (Character.isSurrogate(unit)) {
        throw new IllegalArgumentException(
            "the key has an unpaired surrogate, which UTF-8 has not");
      } else if (unit >= 0x80) {
        bytes += unit < 0x800 ? 1 : 2;
      }
    }
    return bytes;
  }

  /// The greatest possible key that has this key as its prefix.
  public Key lastWithPrefix() {
    int room = MAX_BYTES + moreBytes(text) - bytes();
    String rest =
        switch (room % 4) {
          case 1 -> Character.toString(0x7f);
          case 2 -> Character.toString(0x7ff);
          case 3 -> Character.toString(0xffff);
          default -> "";
        };
    return new Key(text + Character.toString(Character.MAX_CODE_POINT).repeat(room / 4) + rest);
  }

  /// The key in UTF-8, as a new array. These are the bytes that are hashed, stored and sent.
  public byte[] utf8() {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /// The length of [#utf8].
  public int bytes() {
    return utf8Length(text);
  }

  /// Orders keys by their UTF-8 bytes, which is also the order of code points and of listings.
  /// Java's order of UTF-16 units differs from that only for surrogates, which stand for the
  /// highest code points.
  @Override
  public int compareTo(Key other) {
    return compare(text, other.text);
  }

  /// Compares any two texts in [the order of keys][#compareTo].
  public static int compare(String text, String other) {
    int shorter = Math.min(text.length(), other.length());
    for (int i = 0; i < shorter; i++) {
      char mine = text.charAt(i);
      char others = other.charAt(i);
      if (mine != others) {
        int ranks = Boolean.compare(Character.isSurrogate(mine), Character.isSurrogate(others));
        return ranks == 0 ? mine - others : ranks;
      }
    }
    return text.length() - other.length();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Key that && text.equals(that.text);
  }

  @Override
  public int hashCode() {
    return text.hashCode();
  }

  @Override
  public String toString() {
    return text;
  }
}
