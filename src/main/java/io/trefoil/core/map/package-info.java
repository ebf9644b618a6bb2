/// The cluster map: which nodes are members, and which of them vote for each partition. Begin with
/// [MapMachine]; others may also use `protocol`.
///
/// ## Rejected alternatives
///
/// - **Bootstrap by a majority of the seeds, or after a timeout.** Either founds a second cluster
///   when disks are lost and the remaining seed is unreachable.
/// - **Bootstrap by a command or a flag.** It is one more step, and a flag that stays in a manifest
///   founds a second cluster when its node loses the disk.
/// - **Every member on the council.** Decisions would get slower with each node, and need a
///   majority of all.
/// - **Ending a move as soon as a majority of the target is complete.** That is safe, but in a move
///   from {A, B, C} to {A, B, D} it would drop C's replica before D has one.
/// - **The number of replicas as a setting.** One node with an old file could erase two replicas of
///   everything. Four replicas survive no more failures than three, and seven would need a larger
///   council.
/// - **A node is ready whenever it holds its share.** Every share grows when a member leaves, so
///   all nodes would become unready at once. A blocked join never counts as ready either, or a
///   rollout would go on to remove the next old node.
/// - **A command that raises the version.** Operators forget it, and the next upgrade fails.
///   Lowering the version would need a converter for every format.
/// - **A marker key for a closed cluster.** Deleting all keys would remove it, and a repeated job
///   would restore again.
package io.trefoil.core.map;
