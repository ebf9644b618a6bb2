/// Runs scripts in the C library of Lua 5.1, with limits on their work and memory
/// (docs/internals/redis.md). Start reading at [Sandbox].
///
/// In Java a Lua value is null, a `Boolean`, a `Double`, a `String` with one character for each
/// byte, a [LuaTable] or an [OpaqueValue].
package io.trefoil.lua;
