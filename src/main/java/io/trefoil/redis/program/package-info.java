/// A [Program] is a list of Redis commands that take effect atomically. This package encodes and
/// runs programs, and has the table of all commands that they can contain.
package io.trefoil.redis.program;
