/// The sync state of this node's replicas, and the reading of them from disk. Client and server
/// both use it.
package io.trefoil.core.stabilization.copy;
