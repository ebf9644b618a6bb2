/// `trefoil lock`: runs a command while it holds a lock, and makes sure that the command's
/// processes have ended before the lock is free. The lock itself is that of the Java client.
///
/// A lock is one key, and the queue of its waiters is only advice. If the first in the queue were
/// the holder, as in etcd, two waiters could both see themselves first, because a listing is no
/// snapshot.
///
/// `trefoil lock` stops its command through a separate shell process (`CommandGuard`), since a
/// wrapper that is killed or frozen can stop nothing. A cgroup would need rights that users often
/// lack, and a parent-death signal reaches only the direct child, and does nothing while the
/// wrapper is frozen.
package io.trefoil.cli.lock;
