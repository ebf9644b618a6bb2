package io.trefoil.wire.codec;

import java.util.List;

/// What a [ProtoWriter] has written. It refers to large values instead of holding copies, so that
/// they are copied only once, into their packet or row.
public final class EncodedFields {

  /// A large array that belongs before an index of the other bytes.
  record Insert(int index, byte[] bytes) {}

  private final byte[] rest;
  private final List<Insert> inserts;
  private final int bytes;

  /// @param inserts in their order
  /// @param bytes the size of all together
  EncodedFields(byte[] rest, List<Insert> inserts, int bytes) {
    this.rest = rest;
    this.inserts = inserts;
    this.bytes = bytes;
  }

  /// The size in bytes.
  public int bytes() {
    return bytes;
  }

  /// Copies the fields into an array that has room for them, and returns the index after them.
  public int writeTo(byte[] target, int offset) {
    int from = 0;
    int to = offset;
    for (int i = 0; i < inserts.size(); i++) {
      Insert insert = inserts.get(i);
      System.arraycopy(rest, from, target, to, insert.index - from);
      to += insert.index - from;
      from = insert.index;
      System.arraycopy(insert.bytes, 0, target, to, insert.bytes.length);
      to += insert.bytes.length;
    }
    System.arraycopy(rest, from, target, to, rest.length - from);
    return offset + bytes;
  }

  /// The fields in one array, which nobody may change.
  public byte[] toArray() {
    if (inserts.isEmpty()) {
      return rest;
    }
    var all = new byte[bytes];
    writeTo(all, 0);
    return all;
  }
}
