package io.trefoil.wire.packet;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.spec.AlgorithmParameterSpec;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;

/// How packets can be encrypted. Every node opens both kinds; `trefoil.peer.cipher` says which one
/// it sends.
///
/// Java's AES is fast only after its optimizing compiler has compiled it, and only on processors
/// with instructions for it. ChaCha20 needs neither.
public enum PeerCipher {
  /// AES-256-GCM.
  AES_256_GCM(1, "AES/GCM/NoPadding", "AES", "trefoil packet"),
  /// ChaCha20-Poly1305 (RFC 8439).
  CHACHA20_POLY1305(2, "ChaCha20-Poly1305", "ChaCha20", "trefoil packet chacha20");

  private static final PeerCipher[] ALL = values();
  private static final int NONCE_BYTES = 12;

  /// The fourth byte of a packet.
  final byte kind;

  /// The algorithm of the derived keys.
  final String keyAlgorithm;

  private final String transformation;
  private final byte[] keyUse;

  PeerCipher(int kind, String transformation, String keyAlgorithm, String keyUse) {
    this.kind = (byte) kind;
    this.transformation = transformation;
    this.keyAlgorithm = keyAlgorithm;
    this.keyUse = keyUse.getBytes(StandardCharsets.US_ASCII);
  }

  /// The cipher of a packet with this fourth byte; empty if it has another one, or none.
  static Optional<PeerCipher> of(byte kind) {
    for (PeerCipher cipher : ALL) {
      if (cipher.kind == kind) {
        return Optional.of(cipher);
      }
    }
    return Optional.empty();
  }

  /// What a key is derived for. No key is used with two ciphers.
  byte[] keyUse() {
    return keyUse.clone();
  }

  Cipher create() {
    try {
      return Cipher.getInstance(transformation);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java has no " + transformation, e);
    }
  }

  /// The nonce of a packet: four zero bytes and its counter.
  AlgorithmParameterSpec nonce(long counter) {
    byte[] nonce = ByteBuffer.allocate(NONCE_BYTES).putInt(0).putLong(counter).array();
    return switch (this) {
      case AES_256_GCM -> new GCMParameterSpec(Byte.SIZE * EncryptionHeader.TAG_BYTES, nonce);
      case CHACHA20_POLY1305 -> new IvParameterSpec(nonce);
    };
  }
}
