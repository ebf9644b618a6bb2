package io.trefoil.wire.codec;

/// Stored bytes cannot be decoded: they are damaged, or a newer version wrote them.
public final class UnreadableStateException extends Exception {

  private static final long serialVersionUID = 1;

  /// An exception with a message that says what cannot be read and why.
  public UnreadableStateException(String message) {
    super(message);
  }
}
