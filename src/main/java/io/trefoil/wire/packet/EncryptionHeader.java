package io.trefoil.wire.packet;

import java.nio.ByteBuffer;

/// The part of an encrypted packet that is not encrypted, after its first four bytes;
/// `packet.proto` describes it.
///
/// @param keyId the id of the cluster's key
/// @param sender the id of the node that encrypted it
/// @param run that node's boot counter
/// @param counter different for each packet of a sender and run
record EncryptionHeader(int keyId, long sender, long run, long counter) {

  /// The fourth byte of a packet without encryption; [PeerCipher] has the others.
  static final byte UNENCRYPTED = 0;

  /// The size of everything before the ciphertext, including the first four bytes.
  static final int HEAD_BYTES = PacketCodec.FRAME_BYTES + Integer.BYTES + 3 * Long.BYTES;

  /// The size of the authentication tag after the ciphertext.
  static final int TAG_BYTES = 16;

  static EncryptionHeader read(byte[] packet) {
    var head = ByteBuffer.wrap(packet).position(PacketCodec.FRAME_BYTES);
    return new EncryptionHeader(head.getInt(), head.getLong(), head.getLong(), head.getLong());
  }

  /// Writes it after a packet's first four bytes.
  ///
  /// @param offset the index at which the packet begins
  void write(byte[] packet, int offset) {
    ByteBuffer.wrap(packet, offset + PacketCodec.FRAME_BYTES, HEAD_BYTES - PacketCodec.FRAME_BYTES)
        .putInt(keyId)
        .putLong(sender)
        .putLong(run)
        .putLong(counter);
  }
}
