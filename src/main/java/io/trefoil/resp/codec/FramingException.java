package io.trefoil.resp.codec;

/// A client sent bytes that are no command. Nothing tells where the next command begins, so its
/// connection must end.
public final class FramingException extends Exception {

  private static final long serialVersionUID = 1L;

  FramingException(String what) {
    super("Protocol error: " + what, null, false, false);
  }
}
