package io.trefoil.lua;

/// A Lua value of which Java knows only the kind.
public enum OpaqueValue {
  /// Any function.
  FUNCTION,
  /// `cjson.null`.
  JSON_NULL
}
