package io.trefoil.cli.client;

import io.trefoil.client.Lock;
import io.trefoil.core.model.Key;

/// Which keys are locks (docs/guides/locks.md).
public final class LockKeys {

  private LockKeys() {}

  /// Whether a value is a held lock. One that never expires is ordinary data.
  ///
  /// @param expiresAtMillis 0 for never
  public static boolean isLock(Key key, long expiresAtMillis) {
    return expiresAtMillis != 0 && key.text().startsWith(Lock.PREFIX);
  }
}
