/// The coordinator, which takes the operations of this node's clients. It reads from a quorum of
/// voters, and sends changes to the key's proposer in batches. Start reading at [Coordinator], then
/// [Batcher].
package io.trefoil.core.register.coordinator;
