/// Keeps the state of one node: its identity, votes, cluster map and registers. Begin with [Store];
/// nothing here knows the wire format, which comes in as [StoreCodecs].
///
/// ## Rejected alternatives
///
/// - **RocksDB's own recovery modes.** The default drops everything after the first damaged entry.
///   The strictest refuses a torn end, so every power loss would cost a node.
/// - **A new identity after any damage.** Two flipped bits on two nodes would cost the council its
///   majority, and one bit on a single node all data.
/// - **Removing only the bad table.** Rows that it had deleted would return.
/// - **Refusing writes when any disk is full.** One filled disk would then be worse than the loss
///   of its machine.
/// - **Full replicas that respond with a refusal.** The write could already be on one replica, and
///   every read would have to finish a write that nobody can store.
/// - **RocksDB's row cache.** It lies behind the write buffers, and loses its rows at each
///   compaction.
/// - **Blob files, mapped files or universal compaction.** The first give space back late, the
///   second end the process on a damaged table, and the third needs twice the disk.
package io.trefoil.storage;
