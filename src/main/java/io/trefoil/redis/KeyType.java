package io.trefoil.redis;

import io.trefoil.core.model.Value;
import java.util.List;
import java.util.Locale;

/// What a key holds. A collection has a reserved content type; every other value is a string.
public enum KeyType {
  NONE,
  STRING,
  HASH,
  LIST,
  SET,
  ZSET;

  private static final List<KeyType> COLLECTIONS = List.of(HASH, LIST, SET, ZSET);

  private final String label = name().toLowerCase(Locale.ROOT);
  private final String contentType = "application/vnd.trefoil." + label + "+json";

  /// The type of a value with this content type.
  public static KeyType of(String contentType) {
    for (KeyType type : COLLECTIONS) {
      if (type.contentType.equals(contentType)) {
        return type;
      }
    }
    return STRING;
  }

  /// Its name in TYPE and SCAN.
  public String label() {
    return label;
  }

  /// The content type of a new value.
  public String contentType() {
    return this == STRING ? Value.OCTETS : contentType;
  }
}
