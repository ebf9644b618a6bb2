package io.trefoil.cli.simulate;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/// A range of seeds such as `1..100`, including both ends.
///
/// @param first the first seed
/// @param last the last, not below the first
public record SeedRange(long first, long last) {

  private static final Pattern FORM = Pattern.compile("(\\d{1,18})\\.\\.(\\d{1,18})");

  /// A range with one seed.
  static SeedRange of(long seed) {
    return new SeedRange(seed, seed);
  }

  /// Reads `A..B`.
  ///
  /// @throws IllegalArgumentException if it has another form, or the last seed is below the first
  public static SeedRange parse(String text) {
    Matcher form = FORM.matcher(text);
    if (!form.matches()) {
      throw new IllegalArgumentException("'" + text + "' is not a range such as 1..100");
    }
    SeedRange range = new SeedRange(Long.parseLong(form.group(1)), Long.parseLong(form.group(2)));
    if (range.last() < range.first()) {
      throw new IllegalArgumentException("'" + text + "' ends before it starts");
    }
    return range;
  }

  /// The number of seeds.
  long count() {
    return last - first + 1;
  }

  /// The seeds in order.
  LongStream seeds() {
    return LongStream.rangeClosed(first, last);
  }
}
