package io.trefoil.cli.load;

import java.util.Locale;

/// What a load or a restore does with a key that already has a value.
public enum ConflictPolicy {
  /// Keeps the existing value, which may be newer than the source.
  KEEP,
  /// Replaces it with the value of the source.
  OVERWRITE,
  /// Stops the command, unless both values are equal.
  REFUSE;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
