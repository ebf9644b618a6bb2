/// Snapshots: all keys as they were at one instant (docs/internals/transactions.md#snapshots).
///
/// ## Rejected alternatives
///
/// - **Snapshots from old versions at a timestamp.** Every write would pay for them, and a wrong
///   clock would tear the snapshot.
/// - **Chandy and Lamport's markers.** They need no pause, but clients carry no marker. A snapshot
///   could have a client's second write without its first.
/// - **Parts that outlast a restart.** They need a second database and a cleanup, and do not help
///   if the node stays down.
package io.trefoil.core.snapshot;
