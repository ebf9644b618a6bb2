/// Runs Lua 5.1, the C library, within bounds (decision 0072). Begin with [Sandbox].
///
/// In Java a Lua value is null, a `Boolean`, a `Double`, a `String` with one character for each
/// byte, a [LuaTable] or an [OpaqueValue].
package io.trefoil.lua;
