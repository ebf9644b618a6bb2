/// The commands on one key, one class for each group.
package io.trefoil.redis.command;
