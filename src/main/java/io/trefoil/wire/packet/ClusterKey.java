package io.trefoil.wire.packet;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import javax.crypto.KDF;
import javax.crypto.SecretKey;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.apache.commons.codec.digest.DigestUtils;

/// A secret that the nodes of a cluster share. It encrypts no packet itself: each sender derives a
/// key from it for each of its runs, so that two senders can never use the same nonce with the same
/// key.
public final class ClusterKey {

  /// The length of a secret.
  static final int BYTES = 32;

  private static final byte[] ID_PREFIX = "trefoil key id".getBytes(StandardCharsets.US_ASCII);

  private final SecretKey secret;
  private final int id;

  /// A key.
  ///
  /// @param secret 32 random bytes
  ClusterKey(byte[] secret) {
    if (secret.length != BYTES) {
      throw new IllegalArgumentException("a cluster's key has " + BYTES + " bytes");
    }
    this.secret = new SecretKeySpec(secret, "Generic");
    this.id = idOf(secret);
  }

  private static int idOf(byte[] secret) {
    return ByteBuffer.wrap(
            DigestUtils.updateDigest(DigestUtils.getSha256Digest(), ID_PREFIX).digest(secret))
        .getInt();
  }

  /// The id of the key in packets: the first four bytes of SHA-256 over "trefoil key id" and the
  /// secret.
  int id() {
    return id;
  }

  /// Derives the key of one sender and run: HKDF-SHA256 (RFC 5869) without salt.
  ///
  /// @param cipher what uses the key
  /// @param sender the node's id
  /// @param run its boot counter
  SecretKey derive(PeerCipher cipher, long sender, long run) {
    byte[] use = cipher.keyUse();
    byte[] info =
        ByteBuffer.allocate(use.length + 2 * Long.BYTES)
            .put(use)
            .putLong(sender)
            .putLong(run)
            .array();
    try {
      return KDF.getInstance("HKDF-SHA256")
          .deriveKey(
              cipher.keyAlgorithm,
              HKDFParameterSpec.ofExtract().addIKM(secret).thenExpand(info, BYTES));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java has no HKDF-SHA256", e);
    }
  }

  /// Its id, never the secret.
  @Override
  public String toString() {
    return "key " + HexFormat.of().toHexDigits(id);
  }
}
