package io.trefoil.redis;

/// A decoded collection, which commands change in place.
public interface Structure {
  /// Which kind it is.
  KeyType type();

  /// Whether it has no members. Then its key is deleted.
  boolean isEmpty();

  /// The bytes that are stored.
  byte[] encode();

  /// The number of its strings: fields, values, members and scores.
  int elementCount();

  /// Sets the slot that gets its changes from now on; null while it is in the [StructureCache].
  void attach(Slot slot);
}
