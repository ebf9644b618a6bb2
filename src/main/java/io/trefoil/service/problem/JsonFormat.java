package io.trefoil.service.problem;

import java.util.Locale;

/// How enum constants are written in JSON.
public final class JsonFormat {

  private JsonFormat() {}

  /// The name of a constant in lower case with hyphens, such as `not-found`.
  public static String label(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
