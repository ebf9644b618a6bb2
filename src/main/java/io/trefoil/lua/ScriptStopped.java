package io.trefoil.lua;

/// Ends a script. The script cannot catch it.
public final class ScriptStopped extends RuntimeException {

  private static final long serialVersionUID = 1;

  /// @param reason a message for the client, after the code of an error such as `ERR`
  public ScriptStopped(String reason) {
    super(reason, null, false, false);
  }
}
