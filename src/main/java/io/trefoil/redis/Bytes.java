package io.trefoil.redis;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;

/// A byte string, ordered by unsigned bytes. The array is shared, so nothing may change it.
public record Bytes(byte[] array) implements Comparable<Bytes> {
  /// No bytes.
  public static final Bytes EMPTY = new Bytes(new byte[0]);

  /// These bytes, without a copy.
  public static Bytes of(byte[] array) {
    return new Bytes(array);
  }

  /// A text in UTF-8.
  public static Bytes of(String text) {
    return new Bytes(text.getBytes(StandardCharsets.UTF_8));
  }

  /// A number in decimal digits.
  public static Bytes of(long number) {
    return of(Long.toString(number));
  }

  /// The number of bytes.
  public int length() {
    return array.length;
  }

  /// The bytes, read as UTF-8.
  public String text() {
    return new String(array, StandardCharsets.UTF_8);
  }

  /// In capitals, to compare with the name of a command or an option.
  public String upper() {
    return new String(array, StandardCharsets.US_ASCII).toUpperCase(Locale.ROOT);
  }

  /// Whether this is the given ASCII word, in any case.
  public boolean is(String word) {
    return array.length == word.length() && upper().equalsIgnoreCase(word);
  }

  @Override
  public int compareTo(Bytes other) {
    return Arrays.compareUnsigned(array, other.array);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Bytes that && Arrays.equals(array, that.array);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(array);
  }

  @Override
  public String toString() {
    return text();
  }
}
