package io.trefoil.runtime.settings;

/// A setting with an invalid value: the node does not start. The message begins with the key.
public final class InvalidSettingException extends IllegalArgumentException {

  private static final long serialVersionUID = 1;

  /// Explains what is wrong with a key's value.
  ///
  /// @param key its full name, such as `trefoil.peer.port`
  /// @param predicate the rest of the message, without its full stop
  InvalidSettingException(String key, String predicate) {
    super(key + " " + predicate + ".");
  }
}
