/// Stabilization, the anti-entropy protocol that gives all voters of a partition complete and equal
/// replicas (docs/internals/stabilization.md). Start reading at
/// [io.trefoil.core.stabilization.Stabilizer].
///
/// ## Rejected alternatives
///
/// - **A Merkle tree.** Within a partition it needs memory in proportion to the keys, or writes of
///   its own. Over all partitions it fails, because two nodes share only some, and under load the
///   upper levels always differ.
/// - **Storing the checksums with every write.** A node would not notice what its disk has lost in
///   a crash, just when that is most likely.
/// - **Trusting the pending keys without a comparison.** A peer forgets them when it crashes.
/// - **Refusing copied records below the floor.** A new replica would refuse nearly everything, and
///   still report that it is complete.
/// - **Removing tombstones during a session.** Remembering the removed keys would need memory for
///   every deletion, and a clock. Asking again whenever the floor has risen would never end under
///   steady deletions.
/// - **Only a limit in bytes per second.** Small partitions cost time, not bytes.
/// - **One strict queue for background work.** A long move would stop expiry and the scrub, and two
///   nodes could wait for each other.
package io.trefoil.core.stabilization;
