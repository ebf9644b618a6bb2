/// EVAL: Lua scripts as commands on one key, with the conversions and errors of Redis.
package io.trefoil.redis.script;
