package io.trefoil.service.problem;

import java.util.Locale;

/// How enum constants and fractions are written in JSON.
public final class JsonFormat {

  private JsonFormat() {}

  /// A number rounded to four decimal places.
  public static double rounded(double number) {
    return Math.round(number * 10_000) / 10_000.0;
  }

  /// The name of a constant in lower case with hyphens, such as `not-found`.
  public static String label(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
