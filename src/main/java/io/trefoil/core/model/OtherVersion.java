package io.trefoil.core.model;

import java.util.Optional;

/// Identifies a value that was overwritten by a writer who could not know it, because the partition
/// had been forced to continue without the voters that held it. The value is saved under a key of
/// its own, its *place*, so it can be listed, read and deleted like any other
/// (docs/internals/recovery.md).
///
/// @param key the key to which the value was originally written
/// @param version the version that the value had there
public record OtherVersion(Key key, Version version) {

  /// The prefix of all places.
  public static final String PREFIX = "trefoil/other-versions/";

  /// By how many bytes a place may exceed [Key#MAX_BYTES], for the prefix and the version.
  static final int MORE_BYTES = 112;

  private static final char BEFORE_VERSION = '@';

  /// Whether a key has the prefix of a place. No other versions are saved for such a key.
  public static boolean isPlace(Key key) {
    return key.text().startsWith(PREFIX);
  }

  /// The key under which the value is saved: `trefoil/other-versions/KEY@VERSION`.
  public Key place() {
    return new Key(PREFIX + key.text() + BEFORE_VERSION + version.tag());
  }

  /// The inverse of [#place]; empty if the key is not a well-formed place.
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
