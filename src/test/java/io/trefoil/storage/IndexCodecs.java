package io.trefoil.storage;

import io.trefoil.storage.StoreCodecs.Codec;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// Codecs whose bytes are only the index of an object that this process keeps. They test that a
/// store does not depend on the meaning of its bytes.
public final class IndexCodecs {

  private IndexCodecs() {}

  public static StoreCodecs format() {
    return new StoreCodecs(codec(), codec(), codec(), codec(), codec(), codec(), codec(), codec());
  }

  private static <T> Codec<T> codec() {
    List<T> kept = new ArrayList<>();
    return new Codec<>(
        object -> {
          synchronized (kept) {
            kept.add(object);
            return ByteBuffer.allocate(Integer.BYTES).putInt(kept.size() - 1).array();
          }
        },
        bytes -> {
          if (bytes.length != Integer.BYTES) {
            throw new IllegalArgumentException("not of this format");
          }
          synchronized (kept) {
            return kept.get(ByteBuffer.wrap(bytes).getInt());
          }
        });
  }
}
