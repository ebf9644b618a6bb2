package io.trefoil.wire.codec;

/// Bytes on disk that this version or an earlier one did not write.
public final class UnreadableStateException extends Exception {

  private static final long serialVersionUID = 1;

  /// An exception with a message that says what cannot be read and why.
  public UnreadableStateException(String message) {
    super(message);
  }
}
