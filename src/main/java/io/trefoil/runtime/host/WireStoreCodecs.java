package io.trefoil.runtime.host;

import io.trefoil.storage.StoreCodecs;
import io.trefoil.storage.StoreCodecs.Codec;
import io.trefoil.wire.StorageCodec;
import io.trefoil.wire.codec.UnreadableStateException;
import java.util.function.Function;

/// Gives the store its codecs. The storage package must not depend on the wire format itself.
public final class WireStoreCodecs {

  private WireStoreCodecs() {}

  /// The codecs for the messages in `storage.proto`.
  public static StoreCodecs create() {
    return new StoreCodecs(
        new Codec<>(StorageCodec::encode, reading(StorageCodec::decodeRegister)),
        new Codec<>(StorageCodec::encode, reading(StorageCodec::decodeVote)),
        new Codec<>(StorageCodec::encode, reading(StorageCodec::decodeCouncilVote)),
        new Codec<>(StorageCodec::encode, reading(StorageCodec::decodeMap)),
        new Codec<>(StorageCodec::encode, reading(StorageCodec::decodeReplica)),
        new Codec<>(StorageCodec::encode, reading(StorageCodec::decodeRemembered)),
        new Codec<>(StorageCodec::encode, reading(StorageCodec::decodeSaved)),
        new Codec<>(StorageCodec::encode, reading(StorageCodec::decodeChange)));
  }

  private interface Decoder<T> {
    T decode(byte[] bytes) throws UnreadableStateException;
  }

  private static <T> Function<byte[], T> reading(Decoder<T> decoder) {
    return bytes -> {
      try {
        return decoder.decode(bytes);
      } catch (UnreadableStateException unreadable) {
        throw new IllegalArgumentException(unreadable.getMessage(), unreadable);
      }
    };
  }
}
