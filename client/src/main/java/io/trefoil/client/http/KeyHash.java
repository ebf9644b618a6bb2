package io.trefoil.client.http;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The position of a key on the ring. A library for this one function would be a dependency of every
 * application.
 */
public final class KeyHash {
  private static final long C1 = 0x87c37b91114253d5L;
  private static final long C2 = 0x4cf5ad432745937fL;
  private static final int BLOCK = 16;

  private KeyHash() {}

  /**
   * The first half of the MurmurHash3 (Appleby, 2011; x64, 128 bits, seed 0) of the key's UTF-8.
   */
  public static long of(String key) {
    byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
    ByteBuffer padded =
        ByteBuffer.wrap(Arrays.copyOf(bytes, bytes.length + BLOCK)).order(ByteOrder.LITTLE_ENDIAN);
    long first = 0;
    long second = 0;
    for (int left = bytes.length; left > 0; left -= BLOCK) {
      first ^= Long.rotateLeft(padded.getLong() * C1, 31) * C2;
      if (left >= BLOCK) {
        first = (Long.rotateLeft(first, 27) + second) * 5 + 0x52dce729;
      }
      second ^= Long.rotateLeft(padded.getLong() * C2, 33) * C1;
      if (left >= BLOCK) {
        second = (Long.rotateLeft(second, 31) + first) * 5 + 0x38495ab5;
      }
    }
    second ^= bytes.length;
    first = (first ^ bytes.length) + second;
    return mix(first) + mix(first + second);
  }

  private static long mix(long bits) {
    long once = (bits ^ (bits >>> 33)) * 0xff51afd7ed558ccdL;
    long twice = (once ^ (once >>> 33)) * 0xc4ceb9fe1a85ec53L;
    return twice ^ (twice >>> 33);
  }
}
