package io.trefoil.lua;

/// Ends a script, for example because it exceeded a limit. Unlike a [LuaError], the script cannot
/// catch it with `pcall`.
public final class ScriptStopped extends RuntimeException {

  private static final long serialVersionUID = 1;

  /// @param reason the error for the client, beginning with its code, such as `ERR`
  public ScriptStopped(String reason) {
    super(reason, null, false, false);
  }
}
