/// EVAL: Lua scripts as commands, with the conversions and errors of Redis.
package io.trefoil.redis.script;
