/// Hashes, lists, sets and sorted sets: in memory, and as stored values.
package io.trefoil.redis.collection;
