package io.trefoil.lua;

/// An error of a function that a script has called. The script can catch it.
public final class LuaError extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final transient Object value;

  /// @param value the error value that the script sees: a `String` or a [LuaTable]
  public LuaError(Object value) {
    super(null, null, false, false);
    this.value = value;
  }

  Object value() {
    return value;
  }
}
