/// The commands of Redis as functions of one key. Like the core, they use no I/O, clock or threads.
package io.trefoil.redis;
