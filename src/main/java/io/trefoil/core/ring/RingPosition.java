package io.trefoil.core.ring;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import java.nio.ByteBuffer;

/// A position on the ring: a [hash][Key#hash()], as an unsigned 64-bit number.
public final class RingPosition {

  private RingPosition() {}

  /// The position of a key: the hash of its UTF-8 bytes.
  public static long of(Key key) {
    return key.hash();
  }

  /// The position of a virtual node: the hash of its node's id and its index.
  public static long of(NodeId node, int index) {
    return Key.hash(ByteBuffer.allocate(12).putLong(node.bits()).putInt(index).array());
  }
}
