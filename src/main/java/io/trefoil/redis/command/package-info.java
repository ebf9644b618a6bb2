/// The commands on keys, one class for each group.
package io.trefoil.redis.command;
