package io.trefoil.service;

import io.trefoil.service.problem.ProblemException;
import java.nio.ByteBuffer;
import org.apache.commons.codec.digest.DigestUtils;

/// An Idempotency-Key, as the numbers under which its outcome is remembered.
///
/// @param hash of the text, without the sequence number; 0 for [#NONE]
/// @param sequence the number of the write in its session; 0 for a plain key
public record IdempotencyKey(long hash, long sequence) {
  /// Stands for a request without one.
  public static final IdempotencyKey NONE = new IdempotencyKey(0, 0);

  private static final int MAX_LENGTH = 64;
  private static final String SESSION = "trefoil-session:";
  private static final int MAX_DIGITS = 14;

  /// Reads any text, or `trefoil-session:NAME:NUMBER`.
  ///
  /// @throws ProblemException if the text is no Idempotency-Key
  public static IdempotencyKey parse(String text) {
    if (!consistsOf(text, ' ', '~', MAX_LENGTH)) {
      throw ProblemException.badRequest(
          "The header Idempotency-Key has %d characters; it must have 1 to %d printable ASCII characters."
              .formatted(text.length(), MAX_LENGTH));
    }
    if (!text.startsWith(SESSION)) {
      return new IdempotencyKey(hash(text), 0);
    }
    int colon = text.lastIndexOf(':');
    String number = text.substring(colon + 1);
    if (colon <= SESSION.length()
        || !consistsOf(number, '0', '9', MAX_DIGITS)
        || number.startsWith("0")) {
      throw ProblemException.badRequest(
          "The Idempotency-Key of a session has the form "
              + SESSION
              + "NAME:NUMBER, with a number above 0 of up to 14 digits.");
    }
    return new IdempotencyKey(hash(text.substring(0, colon)), Long.parseLong(number));
  }

  /// Whether a text has 1 to `maxLength` characters, all from `first` to `last`.
  private static boolean consistsOf(String text, char first, char last, int maxLength) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) < first || text.charAt(i) > last) {
        return false;
      }
    }
    return !text.isEmpty() && text.length() <= maxLength;
  }

  /// The first 64 bits of the text's SHA-256. The result is the same on every node, and never 0,
  /// which stands for a request without an Idempotency-Key.
  public static long hash(String text) {
    long hash = ByteBuffer.wrap(DigestUtils.sha256(text)).getLong();
    return hash == 0 ? 1 : hash;
  }
}
