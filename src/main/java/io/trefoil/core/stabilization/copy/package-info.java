/// What stabilization knows about this node's replicas: with whom each is synced, and its
/// checksums. The asker's side and the source's side share this state.
package io.trefoil.core.stabilization.copy;
