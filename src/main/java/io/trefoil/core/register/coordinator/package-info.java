/// The coordinator: takes the operations of this node's clients, reads from a quorum, and sends
/// changes to a proposer in batches.
package io.trefoil.core.register.coordinator;
