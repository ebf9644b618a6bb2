package io.trefoil.redis;

/// A decoded collection, which commands change in place.
public interface Structure {
  /// Which kind it is.
  KeyType type();

  /// Whether it has no members. Then its key is deleted.
  boolean isEmpty();

  /// The bytes that are stored.
  byte[] encode();
}
