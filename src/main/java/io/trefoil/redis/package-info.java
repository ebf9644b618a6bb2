/// The commands of Redis as functions of their keys. Like the core, they use no I/O, clock or
/// threads.
package io.trefoil.redis;
