/// Tells watchers which keys change. Every node logs the changes that it accepts (`server`). A node
/// with watchers follows the logs of all voters, and passes on the changes that a quorum has
/// reported (`client`).
///
/// Start reading at [WatchMachine]. docs/internals/watch.md has a worked example and the reasons
/// for the rules.
///
/// ## Rejected alternatives
///
/// - **The coordinator tells the watchers.** It may fail after the write has taken effect.
/// - **One log for the whole store, as in etcd.** It needs one leader for all writes.
/// - **Positions by time.** Wrong clocks would lose changes.
/// - **Values in the logs.** They would not fit into memory. A quorum read for every event would
///   double the cost of a watched write.
/// - **Filtering at the follower.** Each node with one watcher would receive every write of the
///   cluster three times.
/// - **Beginning a new watch at once.** A quiet follower cannot tell which of the next reports are
///   older than the watch, so a client that writes a key and then watches it would get an event for
///   that write.
/// - **Saving the log only at a clean stop, or storing it always.** The first does not help after a
///   crash. The second makes clusters without watchers pay.
package io.trefoil.core.watch;
