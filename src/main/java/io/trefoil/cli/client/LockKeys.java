package io.trefoil.cli.client;

import io.trefoil.core.model.Key;

/// Which keys are locks (docs/guides/locks.md).
public final class LockKeys {
  private static final String PREFIX = "locks/";

  private LockKeys() {}

  /// The key of the lock with this name.
  public static Key of(String name) {
    return new Key(PREFIX + name);
  }

  /// Whether a value is a held lock. One that never expires is ordinary data.
  ///
  /// @param expiresAtMillis 0 for never
  public static boolean isLock(Key key, long expiresAtMillis) {
    return expiresAtMillis != 0 && key.text().startsWith(PREFIX);
  }
}
