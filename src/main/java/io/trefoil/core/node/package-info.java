/// One node of the store: seven protocol machines, composed into a single machine. Start reading at
/// [Node], which routes inputs to the machines and wraps their effects.
///
/// ## Rejected alternatives
///
/// - **A protocol of its own for reconciliation.** It would read every key over the network.
///   Comparing by time cannot tell whether a write had reached the survivor, and keeping every
///   replaced value would bury the real conflicts.
/// - **The higher run always wins.** It may belong to a copy that somebody started by mistake.
/// - **A count of writes in every response to a coordinator.** It would notice even the last
///   writes, but every coordinator would have to store what it heard.
/// - **Erasing an old disk at once.** If all disks are restored from snapshots of different
///   moments, only one node's data would be left. `trefoil.recovery.accept-old-disks` lets such a
///   cluster continue.
/// - **Recognizing clones by source address or machine id.** Routers change the first. Cloned
///   virtual machines share the second, and pods change it at every start.
/// - **Letting a duplicate exit.** A supervisor would start it again and again, until one start
///   fell into a restart of the original.
package io.trefoil.core.node;
