/// Keeps this node's parts of snapshots.
package io.trefoil.core.snapshot.holder;
