/// Commands on one key that take effect together, and the list of all such commands.
package io.trefoil.redis.program;
