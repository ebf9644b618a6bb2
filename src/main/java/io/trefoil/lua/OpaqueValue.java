package io.trefoil.lua;

/// Stands for a Lua value that cannot be copied to Java.
public enum OpaqueValue {
  /// Any function.
  FUNCTION,
  /// `cjson.null`.
  JSON_NULL
}
