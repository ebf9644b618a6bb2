package io.trefoil.service;

import java.nio.ByteBuffer;
import org.apache.commons.codec.digest.DigestUtils;

/// Turns Idempotency-Keys into the numbers under which outcomes are remembered.
public final class IdempotencyKeys {
  private IdempotencyKeys() {}

  /// The same at every node, and never 0. Clients cannot construct a text for a given hash.
  public static long hash(String text) {
    long hash = ByteBuffer.wrap(DigestUtils.sha256(text)).getLong();
    return hash == 0 ? 1 : hash;
  }
}
