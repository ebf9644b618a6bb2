/// `trefoil lock`: runs a command while it holds a lock, and makes sure that the command's
/// processes have ended before the lock is free. The lock itself is that of the Java client.
package io.trefoil.cli.lock;
