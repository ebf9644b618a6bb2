package io.trefoil.wire.packet;

import static io.trefoil.wire.codec.UndecodableException.unless;

import io.trefoil.wire.codec.UndecodableException;
import java.security.GeneralSecurityException;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;

/// Decrypts packets that the [PacketEncryptor]s of other nodes encrypted. Not thread-safe.
///
/// A packet's contents are not used before its tag has been verified. Derived keys are also kept
/// only after that, so that forged packets cost CPU time but no memory.
public final class PacketOpener {

  /// How many derived keys are kept: one for each peer that may have a stream to this node.
  static final int MAX_SENDER_KEYS = 4_096;

  private static final List<String> REASONS =
      List.of("encrypted", "unencrypted", "unknown-key", "forged");

  /// The packets that a derived key decrypts.
  private record SenderRun(PeerCipher cipher, int keyId, long sender, long run) {}

  /// A derived key with a cipher of its own: AES prepares a key again whenever it gets another one.
  private record SenderKey(SecretKey secret, Cipher cipher) {}

  private final Supplier<ClusterKeys> keys;

  /// For the first packet of a sender.
  private final Map<PeerCipher, Cipher> ciphers = new EnumMap<>(PeerCipher.class);

  private final LinkedHashMap<SenderRun, SenderKey> senderKeys =
      new LinkedHashMap<>(16, 0.75f, true);

  /// An opener that accepts any of the present keys.
  ///
  /// @param keys can change at any time
  public PacketOpener(Supplier<ClusterKeys> keys) {
    this.keys = keys;
    for (PeerCipher each : PeerCipher.values()) {
      ciphers.put(each, each.create());
    }
  }

  /// Whether a packet was rejected because its sender has other keys.
  ///
  /// @param reason as in [DecodedPacket.Rejected]
  public static boolean isKeyMismatch(String reason) {
    return REASONS.contains(reason);
  }

  /// A packet after decryption, or one that was not encrypted.
  ///
  /// @param bytes the array that holds the body
  /// @param from the index at which the body begins; it ends with the array
  /// @param encryption the packet's encryption header; empty if it was not encrypted
  record Opened(byte[] bytes, int from, Optional<EncryptionHeader> encryption) {

    /// Whether the header inside matches the encryption header outside.
    boolean isOf(PacketHeader header) {
      return encryption.isEmpty()
          || (encryption.get().sender() == header.from().bits()
              && encryption.get().run() == header.run());
    }

    /// The length of the packet without encryption.
    int size() {
      return PacketCodec.FRAME_BYTES + bytes.length - from;
    }
  }

  /// Decrypts a packet whose first bytes have been checked.
  Opened open(byte[] packet) throws UndecodableException {
    byte kind = packet[PacketCodec.FRAME_BYTES - 1];
    if (kind == EncryptionHeader.UNENCRYPTED) {
      unless(keys.get().acceptUnencrypted(), "unencrypted");
      return new Opened(packet, PacketCodec.FRAME_BYTES, Optional.empty());
    }
    Optional<PeerCipher> peerCipher = PeerCipher.of(kind);
    unless(!keys.get().isNone() && peerCipher.isPresent(), "encrypted");
    unless(packet.length >= EncryptionHeader.HEAD_BYTES + EncryptionHeader.TAG_BYTES, "short");
    return unencrypted(packet, peerCipher.get(), EncryptionHeader.read(packet));
  }

  private Opened unencrypted(
      byte[] packet, PeerCipher peerCipher, EncryptionHeader encryptionHeader)
      throws UndecodableException {
    Optional<ClusterKey> key = keys.get().key(encryptionHeader.keyId());
    unless(key.isPresent(), "unknown-key");
    var origin =
        new SenderRun(
            peerCipher,
            encryptionHeader.keyId(),
            encryptionHeader.sender(),
            encryptionHeader.run());
    SenderKey known = senderKeys.get(origin);
    SenderKey used =
        known != null
            ? known
            : new SenderKey(
                key.get().derive(peerCipher, origin.sender, origin.run), ciphers.get(peerCipher));
    byte[] body = decrypted(packet, origin, encryptionHeader.counter(), used);
    if (known == null) {
      keep(origin, used.secret);
    }
    return new Opened(body, 0, Optional.of(encryptionHeader));
  }

  private byte[] decrypted(byte[] packet, SenderRun origin, long counter, SenderKey key)
      throws UndecodableException {
    var body = new byte[packet.length - EncryptionHeader.HEAD_BYTES - EncryptionHeader.TAG_BYTES];
    Cipher cipher = key.cipher;
    try {
      cipher.init(Cipher.DECRYPT_MODE, key.secret, origin.cipher.nonce(counter));
      cipher.updateAAD(packet, 0, EncryptionHeader.HEAD_BYTES);
      cipher.doFinal(
          packet,
          EncryptionHeader.HEAD_BYTES,
          packet.length - EncryptionHeader.HEAD_BYTES,
          body,
          0);
      return body;
    } catch (AEADBadTagException _) {
      throw UndecodableException.because("forged");
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("a packet cannot be opened", e);
    }
  }

  private void keep(SenderRun origin, SecretKey secret) {
    senderKeys.put(origin, new SenderKey(secret, origin.cipher.create()));
    if (senderKeys.size() > MAX_SENDER_KEYS) {
      senderKeys.pollFirstEntry();
    }
  }

  /// How many derived keys are kept now.
  int senderKeyCount() {
    return senderKeys.size();
  }
}
