package io.trefoil.wire.packet;

import io.trefoil.core.model.NodeId;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.function.Supplier;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;

/// Encrypts the packets that one node sends in one run. Not thread-safe.
///
/// Both ciphers are broken if one nonce is used twice with one key. Each sender and run has its own
/// key, and a counter, the nonce, rises by one with each packet. So there must be only one
/// encryptor in a process, for datagrams and streams together. The counter goes on when the
/// cluster's key changes, because the old one may return. It starts at a random number: if a data
/// directory was copied or restored, two processes have the same sender and run, but their counters
/// do not meet.
public final class PacketEncryptor {

  /// Does not encrypt.
  public static final PacketEncryptor NONE =
      new PacketEncryptor(PeerCipher.AES_256_GCM, () -> ClusterKeys.NONE, NodeId.NONE, 0, 0);

  /// Long packets are encrypted in pieces of this size. Java switches to the processor's AES
  /// instructions only after many calls, which makes encryption fifty times as fast, and long
  /// packets are rare.
  private static final int PIECE_BYTES = 16 << 10;

  private final Supplier<ClusterKeys> keys;
  private final long sender;
  private final long run;
  private final PeerCipher peerCipher;
  private final Cipher cipher;
  private Optional<ClusterKey> key = Optional.empty();
  private Optional<SecretKey> secret = Optional.empty();
  private long counter;

  /// An encryptor that always uses the first of the present keys.
  ///
  /// @param peerCipher how packets are encrypted
  /// @param keys can change at any time
  /// @param first the start of the counter: a random 64-bit number
  public PacketEncryptor(
      PeerCipher peerCipher, Supplier<ClusterKeys> keys, NodeId sender, long run, long first) {
    this.peerCipher = peerCipher;
    this.cipher = peerCipher.create();
    this.keys = keys;
    this.sender = sender.bits();
    this.run = run;
    this.counter = first;
  }

  /// Takes the present key for the next packet.
  ///
  /// @return the fourth byte of the packet: without a key it is not encrypted
  byte takeKey() {
    Optional<ClusterKey> now = keys.get().sendingKey();
    if (!now.equals(key)) {
      key = now;
      secret = now.map(each -> each.derive(peerCipher, sender, run));
    }
    return key.isPresent() ? peerCipher.kind : EncryptionHeader.UNENCRYPTED;
  }

  /// Encrypts a packet in place, with the key of the last [#takeKey].
  ///
  /// @param bytes from the offset on: the packet's first bytes; room for the rest of
  ///   [EncryptionHeader#HEAD_BYTES]; the body; and room for [EncryptionHeader#TAG_BYTES] at the
  ///   end
  void encrypt(byte[] bytes, int offset) {
    var encryptionHeader = new EncryptionHeader(key.orElseThrow().id(), sender, run, counter++);
    encryptionHeader.write(bytes, offset);
    int at = offset + EncryptionHeader.HEAD_BYTES;
    int end = bytes.length - EncryptionHeader.TAG_BYTES;
    try {
      cipher.init(
          Cipher.ENCRYPT_MODE, secret.orElseThrow(), peerCipher.nonce(encryptionHeader.counter()));
      cipher.updateAAD(bytes, offset, EncryptionHeader.HEAD_BYTES);
      for (; end - at > PIECE_BYTES; at += PIECE_BYTES) {
        cipher.update(bytes, at, PIECE_BYTES, bytes, at);
      }
      cipher.doFinal(bytes, at, end - at, bytes, at);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("a packet cannot be encrypted", e);
    }
  }
}
