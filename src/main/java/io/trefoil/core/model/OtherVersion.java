package io.trefoil.core.model;

import java.util.Optional;

/// A value that lost against another one after a split. It is kept as the value of a key of its
/// own, so it can be listed, read and deleted like all others.
///
/// @param key the key that it was written to
/// @param version the write that made it
public record OtherVersion(Key key, Version version) {

  /// All keys of such values begin with this.
  public static final String PREFIX = "trefoil/other-versions/";

  /// By how many bytes these keys may be longer than others.
  static final int MORE_BYTES = 112;

  private static final char BEFORE_VERSION = '@';

  /// Whether a key may hold such a value. It then has no other versions of its own.
  public static boolean isPlace(Key key) {
    return key.text().startsWith(PREFIX);
  }

  /// The key that the value is kept under.
  public Key place() {
    return new Key(PREFIX + key.text() + BEFORE_VERSION + version.tag());
  }

  /// What is kept under a key; empty if it is an ordinary key.
  public static Optional<OtherVersion> at(Key place) {
    int end = place.text().lastIndexOf(BEFORE_VERSION);
    if (!isPlace(place) || end <= PREFIX.length()) {
      return Optional.empty();
    }
    try {
      Key key = new Key(place.text().substring(PREFIX.length(), end));
      return Optional.of(new OtherVersion(key, Version.parse(place.text().substring(end + 1))));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }
}
