package io.trefoil.service;

import java.nio.ByteBuffer;
import org.apache.commons.codec.digest.DigestUtils;

/// Turns Idempotency-Keys into the numbers under which outcomes are remembered.
public final class IdempotencyKeys {
  private IdempotencyKeys() {}

  /// The first 64 bits of the text's SHA-256. The result is the same on every node, and never 0,
  /// which stands for a request without an Idempotency-Key.
  public static long hash(String text) {
    long hash = ByteBuffer.wrap(DigestUtils.sha256(text)).getLong();
    return hash == 0 ? 1 : hash;
  }
}
