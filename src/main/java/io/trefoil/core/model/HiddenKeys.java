package io.trefoil.core.model;

/// Keys under which nodes keep notes for each other, such as the position of a client's listing.
/// They are ordinary registers, but no listing, watch or backup has them.
public final class HiddenKeys {

  /// The beginning of each.
  public static final String PREFIX = "trefoil/hidden/";

  private HiddenKeys() {}

  /// The key with a name such as `cursors/17`.
  public static Key of(String name) {
    return new Key(PREFIX + name);
  }

  /// Whether a key is one of them.
  public static boolean contains(Key key) {
    return key.text().startsWith(PREFIX);
  }
}
